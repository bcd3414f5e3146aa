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

/** What may be written for a host on Google, and what becomes of it. */
class SettingsTest {

    private static final Map<String, Value> USUAL =
            Map.of("zone", Values.text("europe-west1-b"), "ssh_from", Values.texts(List.of("198.51.100.7/32")));

    private static List<String> problems(Map<String, ? extends Value> more) {
        Map<String, Value> all = new TreeMap<>(USUAL);
        all.putAll(more);
        return GoogleSettingsValidator.of(Entries.of(all));
    }

    @Test
    void a_host_needs_a_place_and_somebody_who_may_log_in() {
        assertThat(problems(Map.of())).isEmpty();
        assertThat(GoogleSettingsValidator.of(Entries.NONE))
                .satisfiesExactly(
                        place -> assertThat(place).contains("zone = \"europe-west1-b\""),
                        way -> assertThat(way).contains("ssh_from = [\"203.0.113.7/32\"]"));
        assertThat(problems(Map.of("firewall", Values.bool(false))))
                .containsExactly("ssh_from is a firewall rule, and firewall = false makes none.");
    }

    @Test
    void what_google_would_refuse_is_told_before() {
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
                .startsWith("metadata: ssh-keys is skep's own");
        assertThat(problems(Map.of("user", Values.text("root")))).hasSize(1);
        assertThat(problems(Map.of("subnetwork", Values.text("inner")))).hasSize(1);
    }

    @Test
    void hosts_with_numbers_take_turns_in_the_zones_and_stay_where_they_are() {
        GoogleSettings settings = new GoogleSettings(Entries.of(Map.of("zones", Values.texts(List.of("a", "b", "c")))));
        List<String> zones = IntStream.range(0, 6)
                .mapToObj(number -> settings.zone("manager-" + number).orElseThrow())
                .toList();
        assertThat(zones.subList(0, 3)).containsExactlyInAnyOrder("a", "b", "c").isEqualTo(zones.subList(3, 6));
        assertThat(settings.zone("alpha")).isEqualTo(settings.zone("alpha"));
    }

    @Test
    void an_image_is_the_newest_of_a_family_or_one_by_name() {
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
        return new GoogleSettings(Entries.of(settings)).image();
    }

    @Test
    void any_text_becomes_a_name_and_a_label_and_different_ones_stay_different() {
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
    void rules_let_in_only_who_is_named() {
        GoogleSettings settings = new GoogleSettings(Entries.of(Map.of(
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
        assertThatThrownBy(() -> new DefaultProject(Map.of("HOME", home.toString())).need())
                .isInstanceOf(UserError.class)
                .hasMessageContaining("export GOOGLE_CLOUD_PROJECT=my-project");
        assertThat(new DefaultProject(Map.of("GOOGLE_CLOUD_PROJECT", "acme")).need()).isEqualTo("acme");
        Path key = Files.writeString(
                home.resolve("key.json"), "{\"type\": \"service_account\", \"project_id\": \"of-key\"}");
        assertThat(new DefaultProject(Map.of("GOOGLE_APPLICATION_CREDENTIALS", key.toString())).need())
                .isEqualTo("of-key");
    }
}
