package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests parsing and validation of the settings, which need no AWS access. */
class SettingsTest {

    private static List<String> problems(Map<String, ? extends Value> overrides) {
        TreeMap<String, Value> merged = new TreeMap<>(
                Map.of("region", Values.text("eu-central-1"), "ssh_from", Values.texts(List.of("198.51.100.7/32"))));
        merged.putAll(overrides);
        return new AwsDriver().problems(new Entries(merged));
    }

    @Test
    void rejects_a_host_without_ssh_access_and_suggests_a_fix() {
        assertThat(new AwsDriver().problems(Entries.of(Map.of("region", Values.text("eu-central-1")))))
                .singleElement()
                .asString()
                .contains("ssh_from = [\"ADDRESS/32\"]")
                .contains("checkip.amazonaws.com");
        assertThat(problems(Map.of())).isEmpty();
        assertThat(problems(Map.of("ssh_from", Value.NOTHING, "public_address", Values.bool(false))))
                .isEmpty();
        assertThat(problems(Map.of("ssh_from", Value.NOTHING, "security_groups", Values.texts(List.of("sg-1")))))
                .isEmpty();
        Entries jumpHost = Entries.of(Map.of("host", Values.text("gate")));
        assertThat(problems(Map.of("ssh_from", Value.NOTHING, "jump", jumpHost)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ssh_from, 300.1.1.1/8, not a valid CIDR range",
        "engine_from, 10.0.0.0/33, not a valid CIDR range",
        "open_ports, 70000, not a valid port",
        "open_ports, 80/icmp, not a valid port",
        "zones, us-east-1a, not in the region eu-central-1",
        "security_groups, sg-1, ssh_from has no effect",
    })
    void reports_an_invalid_list_element(String setting, String element, String expected) {
        assertThat(problems(Map.of(setting, Values.texts(List.of(element)))))
                .singleElement()
                .asString()
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "spot_price, 0.05, spot = true",
        "reached_by, public, ''",
        "disk_key, alias/shop, ''",
    })
    void reports_a_setting_that_requires_another(String setting, String text, String expected) {
        List<String> problems = problems(Map.of(setting, Values.text(text)));
        assertThat(String.join("", problems)).contains(expected);
        assertThat(problems).hasSize(expected.isEmpty() ? 0 : 1);
    }

    @Test
    void jump_requires_exactly_one_of_host_and_address() {
        Entries both = Entries.of(Map.of("host", Values.text("gate"), "address", Values.text("10.0.0.1")));
        assertThat(problems(Map.of("jump", both))).hasSize(1);
        assertThat(problems(Map.of("jump", Entries.of(Map.of("port", Values.number(22))))))
                .hasSize(1);
        assertThat(problems(Map.of("jump", Entries.of(Map.of("host", Values.text("gate"))))))
                .isEmpty();
    }

    @Test
    void rejects_fractional_disk_sizes_and_reserved_tags() {
        assertThat(problems(Map.of("disk_size", Values.number(1_500_000_000L)))).hasSize(1);
        assertThat(problems(Map.of("disk_size", Values.number(20L << 30)))).isEmpty();
        assertThat(problems(Map.of("tags", Values.textEntries(Map.of("Name", "x", "team", "y")))))
                .hasSize(1);
    }

    @Test
    void rejects_tags_beyond_the_limits_of_ec2() {
        Map<String, String> tags = new TreeMap<>(Map.of("k".repeat(128), "v".repeat(256)));
        while (tags.size() < 44) {
            tags.put("tag" + tags.size(), "");
        }
        assertThat(problems(Map.of("tags", Values.textEntries(tags)))).isEmpty();

        tags.putAll(Map.of("k".repeat(129), "", "long", "v".repeat(257)));
        assertThat(problems(Map.of("tags", Values.textEntries(tags)))).hasSize(3);
    }

    @Test
    void assigns_numbered_hosts_to_zones_round_robin() {
        List<String> zones = List.of("a", "b", "c");
        assertThat(List.of("manager-1", "manager-2", "manager-3", "manager-4"))
                .extracting(host -> AwsSettings.zoneOf(host, zones))
                .containsExactly("b", "c", "a", "b");
        assertThat(AwsSettings.zoneOf("charlie", zones))
                .isEqualTo(AwsSettings.zoneOf("charlie", zones))
                .isIn(zones);
    }

    @ParameterizedTest
    @CsvSource({
        "10.1.2.3/8, 10.0.0.0/8",
        "198.51.100.7, 198.51.100.7/32",
        "0.0.0.0/0, 0.0.0.0/0",
        "2001:db8::1/32, 2001:db8:0:0:0:0:0:0/32",
    })
    void normalizes_cidr_ranges_as_aws_does(String input, String normalized) {
        assertThat(Cidr.parseBlockOrAddress(input)).map(Cidr::toString).contains(normalized);
    }
}
