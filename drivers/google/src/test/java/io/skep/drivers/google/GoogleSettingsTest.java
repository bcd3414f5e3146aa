package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the validation of the Google driver's settings and the values derived from them. */
class GoogleSettingsTest {

    private static final Map<String, Value> DEFAULT_SETTINGS =
            Map.of("zone", Values.text("europe-west1-b"), "ssh_from", Values.texts(List.of("198.51.100.7/32")));

    private static List<String> problems(Map<String, ? extends Value> overrides) {
        Map<String, Value> merged = new TreeMap<>(DEFAULT_SETTINGS);
        merged.putAll(overrides);
        return GoogleSettings.Validator.validate(Entries.of(merged));
    }

    @Test
    void requires_a_zone_and_an_ssh_source_range() {
        assertThat(problems(Map.of())).isEmpty();
        assertThat(GoogleSettings.Validator.validate(Entries.NONE))
                .satisfiesExactly(
                        zoneProblem -> assertThat(zoneProblem).contains("zone = \"europe-west1-b\""),
                        sshProblem -> assertThat(sshProblem).contains("ssh_from = [\"203.0.113.7/32\"]"));
        assertThat(problems(Map.of("firewall", Values.bool(false))))
                .containsExactly("ssh_from requires a firewall rule, but skep creates none with firewall = false.");
    }

    @Test
    void rejects_values_that_google_would_reject() {
        assertThat(problems(Map.of("engine_from", Values.texts(List.of("everybody")))))
                .singleElement()
                .asString()
                .startsWith("engine_from: \"everybody\" is not an IPv4 range");
        assertThat(problems(Map.of("open_ports", Values.texts(List.of("80", "53/udp", "http")))))
                .singleElement()
                .asString()
                .startsWith("open_ports: \"http\"");
        assertThat(problems(Map.of("labels", Values.textEntries(Map.of("Team", "x", "skep-address", "y")))))
                .hasSize(2);
        assertThat(problems(Map.of("metadata", Values.textEntries(Map.of("ssh-keys", "x")))))
                .singleElement()
                .asString()
                .startsWith("metadata: ssh-keys is reserved for skep");
        assertThat(problems(Map.of("user", Values.text("root")))).hasSize(1);
        assertThat(problems(Map.of("subnetwork", Values.text("inner")))).hasSize(1);
    }

    @Test
    void assigns_numbered_hosts_to_zones_round_robin_and_deterministically() {
        GoogleSettings settings = GoogleSettings.of(Entries.of(Map.of("zones", Values.texts(List.of("a", "b", "c")))));
        List<String> zones = IntStream.range(0, 6)
                .mapToObj(number -> settings.zone("manager-" + number).orElseThrow())
                .toList();
        assertThat(zones.subList(0, 3)).containsExactlyInAnyOrder("a", "b", "c").isEqualTo(zones.subList(3, 6));
        assertThat(settings.zone("alpha")).isEqualTo(settings.zone("alpha"));
    }

    @Test
    void resolves_an_image_by_family_or_by_name() {
        assertThat(image(Map.of())).isEqualTo("projects/debian-cloud/global/images/family/debian-13");
        assertThat(image(Map.of(
                        "image_project", Values.text("ubuntu-os-cloud"),
                        "image_family", Values.text("ubuntu-2404-lts-amd64"))))
                .isEqualTo("projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64");
        assertThat(image(Map.of("image", Values.text("debian-12-bookworm-v20260101"))))
                .isEqualTo("projects/debian-cloud/global/images/debian-12-bookworm-v20260101");
        assertThat(image(Map.of("image", Values.text("projects/own/global/images/base"))))
                .isEqualTo("projects/own/global/images/base");
    }

    private static String image(Map<String, Value> settings) {
        return GoogleSettings.of(Entries.of(settings)).imagePath();
    }

    @Test
    void converts_any_text_to_a_valid_and_distinct_name_and_label() {
        assertThat(GoogleNames.name("shop-alpha")).isEqualTo("shop-alpha");
        assertThat(GoogleNames.label("f81d4fae-7dec")).isEqualTo("f81d4fae-7dec");
        List<String> texts =
                List.of("host.worker[\"a\"]", "host.worker[\"A\"]", "Ünï", "9", "x".repeat(80), "x".repeat(81));
        assertThat(texts)
                .extracting(GoogleNames::label)
                .doesNotHaveDuplicates()
                .allMatch(each -> each.matches("[-_a-z0-9]{1,63}"));
        assertThat(texts)
                .extracting(GoogleNames::name)
                .doesNotHaveDuplicates()
                .allMatch(each -> each.matches("[a-z][-a-z0-9]{0,61}[a-z0-9]"));
    }

    @Test
    void firewall_rules_allow_only_the_configured_sources() {
        GoogleSettings settings = GoogleSettings.of(Entries.of(Map.of(
                "ssh_from", Values.texts(List.of("198.51.100.7/32")),
                "open_ports", Values.texts(List.of("443", "8000-8010/udp")))));
        assertThat(FirewallRules.of(new Ownership("shop", "one"), settings))
                .extracting(rule -> rule.getSourceRangesList() + " "
                        + rule.getAllowedList().stream()
                                .map(each -> each.getIPProtocol() + each.getPortsList())
                                .toList())
                .containsExactly(
                        "[0.0.0.0/0] []",
                        "[] [tcp[22, 2377, 7946], udp[4789, 7946], esp[], icmp[]]",
                        "[198.51.100.7/32] [tcp[22]]",
                        "[0.0.0.0/0] [tcp[443], udp[8000-8010]]");
        assertThat(FirewallRules.of(new Ownership("shop", "one"), settings))
                .extracting(rule -> rule.getName())
                .doesNotContainAnyElementsOf(FirewallRules.of(new Ownership("shop", "two"), settings).stream()
                        .map(rule -> rule.getName())
                        .toList());
    }

    @Test
    void the_project_comes_from_the_environment_or_the_credentials_file(@TempDir Path home) throws Exception {
        assertThatThrownBy(() -> new DefaultProject(Map.of("HOME", home.toString())).require())
                .isInstanceOf(UserError.class)
                .hasMessageContaining("export GOOGLE_CLOUD_PROJECT=my-project");
        assertThat(new DefaultProject(Map.of("GOOGLE_CLOUD_PROJECT", "acme")).require())
                .isEqualTo("acme");
        Path key = Files.writeString(
                home.resolve("key.json"), "{\"type\": \"service_account\", \"project_id\": \"of-key\"}");
        assertThat(new DefaultProject(Map.of("GOOGLE_APPLICATION_CREDENTIALS", key.toString())).require())
                .isEqualTo("of-key");
    }

    @Test
    void enforces_the_limits_of_tags_ports_metadata_and_user_data() {
        assertThat(problems(Map.of(
                        "tags",
                        Values.texts(List.of("Web")),
                        "open_ports",
                        Values.texts(List.of("70000")),
                        "user_data",
                        Values.text("#cloud-config"),
                        "metadata",
                        Values.textEntries(Map.of("a.b", "€".repeat(90_000))))))
                .hasSize(5);
    }
}
