package io.skep.cli.scenarios.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.provision.warning.SettingWarnings;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what {@code skep/keepalived} writes, and in which order. {@code FloatingAddressTest} runs keepalived. */
@Tag("long")
class KeepalivedModuleTest extends FleetFixture {

    private static final String PAIR = "[host.p[\"a\"], host.p[\"b\"]]";
    private static final String ADDRESS = "address = \"192.0.2.10\"";

    private static final String HOSTS = """
            host "p" {
              for_each = toset(["a", "b", "c"])
              name     = each.key
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
              firewall {
                allow { ports = ["80"] }
              }
            }
            """;

    @Test
    void firewalls_admit_vrrp_among_the_modules_hosts_only() throws IOException {
        writeModule(PAIR, ADDRESS);
        apply();
        assertGroup("a", "b");
        assertThat(vrrpRules("c")).isEmpty();

        apply("-replace=host.p[\"b\"]");
        assertGroup("a", "b");

        writeTopology(HOSTS);
        apply();
        assertThat(vrrpRules("a")).isEmpty();
    }

    @Test
    void keepalived_runs_on_a_host_only_while_the_others_talk_to_it() throws IOException {
        writeModule(PAIR, ADDRESS);
        apply();

        writeModule("host.p", ADDRESS);
        String added = apply();
        assertGroup("a", "b", "c");
        for (String earlier : List.of(".conf on a: done", ".conf on b: done", "firewall on c: done")) {
            assertThat(added).containsSubsequence(earlier, "keepalived-80.service on c ...");
        }

        writeModule(PAIR, ADDRESS);
        String removed = apply();
        assertGroup("a", "b");
        for (String later : List.of(".conf on a ...", ".conf on b ...", "firewall on a ...", "firewall on c ...")) {
            assertThat(removed).containsSubsequence("keepalived-80.service on c: done", later);
        }
    }

    @Test
    void a_plan_in_which_a_firewall_comes_late_is_refused() throws IOException {
        writeModule(PAIR, ADDRESS);
        apply();

        ExpectedWarnings.assertRaised(
                SettingWarnings.FIREWALL_AFTER_JOIN,
                unwrappedOutput(8, "plan", "-replace=host.p[\"a\"]", "-replace=host.p[\"b\"]"));
        apply("-replace=host.p[\"a\"]");
        apply("-replace=host.p[\"b\"]");
    }

    @Test
    void the_impact_names_an_address_that_stops_answering() throws IOException {
        writeModule(PAIR, ADDRESS);
        assertThat(apply()).doesNotContain("Units that");

        writeModule(PAIR, "address = \"192.0.2.11\"");
        assertThat(apply())
                .containsOnlyOnce("no longer \"Floating address 192.0.2.10\" but \"Floating address 192.0.2.11\"");

        writeTopology(HOSTS);
        assertThat(apply())
                .containsSubsequence("Units that", "keepalived-80.service, \"Floating address 192.0.2.11\"", "(stop)");
    }

    @Test
    void the_new_module_is_shown_by_its_inputs_although_the_hosts_have_curl() throws IOException {
        writeTopology(HOSTS + "package \"curl\" {\n hosts = values(host.p)\n names = [\"curl\"]\n}\n");
        apply();
        writeModule("host.p", ADDRESS);

        assertThat(succeed("plan"))
                .contains("= \"skep/keepalived\"", "# 3 package settings will be updated in place")
                .doesNotContain("vrrp_script", "unit.keepalived");
    }

    @Test
    void two_calls_share_their_hosts() throws IOException {
        writeModule(PAIR, """
                count     = 2
                address   = "192.0.2.${10 + count.index}"
                router_id = 1 + count.index
                """);
        apply();

        assertThat(lines("a", "/etc/keepalived/keepalived-1.conf")).anyMatch(line -> line.startsWith("192.0.2.10/32"));
        assertThat(lines("a", "/etc/keepalived/keepalived-2.conf")).anyMatch(line -> line.startsWith("192.0.2.11/32"));
    }

    @Test
    void a_hosts_own_address_cannot_float() throws IOException {
        writeTopology(HOSTS);
        apply();

        writeModule(PAIR, "address = \"" + addressOf("b") + "\"");

        assertThat(unwrappedOutput(1, "plan")).contains("belongs to one of the hosts");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            []               | address = "192.0.2.10"                             | one or more hosts
            ["role=manager"] | address = "192.0.2.10"                             | one or more hosts
            "host.p"         | address = "192.0.2.10"                             | one or more hosts
            host.p           | address = "192.0.2.10/24"                          | without a prefix length
            host.p           | address = "2001:db8::1"                            | go in extra_addresses
            host.p           | address = "192.0.2.10"  extra_addresses = ["shop"] | must be IP addresses
            host.p           | address = "192.0.2.10"  interface = "eth 0"        | name of a network interface
            host.p           | address = "192.0.2.10"  check = " "                | check is empty
            host.p           | address = "192.0.2.10"  router_id = 256            | from 1 to 255
            """)
    void wrong_values_are_refused(String hosts, String arguments, String message) throws IOException {
        writeModule(hosts, arguments.replace("  ", "\n"));

        assertThat(unwrappedOutput(1, "validate")).contains(message);
    }

    @Test
    void the_allow_block_of_a_unit_is_checked_like_a_firewalls() throws IOException {
        writeTopology(HOSTS + "unit \"router\" {\n allow { protocols = [\"tcp\"] }\n}\n");

        assertThat(unwrappedOutput(1, "validate")).contains("\"tcp\" in protocols is not one of");
    }

    private void assertGroup(String... hosts) {
        List<String> addresses = Stream.of(hosts).map(this::addressOf).toList();
        for (String host : hosts) {
            assertThat(vrrpRules(host))
                    .containsExactlyInAnyOrderElementsOf(addresses.stream()
                            .map(address -> "ip saddr " + address + "/32 meta l4proto 112 accept")
                            .toList());
            assertThat(lines(host, "/etc/keepalived/keepalived-80.conf").filter(line -> line.matches("[0-9.]+")))
                    .containsExactlyInAnyOrderElementsOf(addresses.stream()
                            .filter(address -> !address.equals(addressOf(host)))
                            .toList());
        }
    }

    private List<String> vrrpRules(String host) {
        return lines(host, "/etc/skep/firewall/rules.nft")
                .filter(line -> line.contains("l4proto 112"))
                .toList();
    }

    private Stream<String> lines(String host, String path) {
        return world.file(host, path).orElseThrow().lines().map(String::strip);
    }

    private String addressOf(String host) {
        return world.engine(host).address();
    }

    /** Applies the topology, and checks that no firewall comes late and that the next plan is empty. */
    private String apply(String... flags) {
        String output = unwrappedOutput(
                0,
                Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(flags))
                        .toArray(String[]::new));
        assertThat(output).doesNotContain("firewall-after-join");
        succeed("plan", "-detailed-exitcode");
        return output;
    }

    private void writeModule(String hosts, String arguments) throws IOException {
        writeTopology(HOSTS + """
                module "floating" {
                  source = "skep/keepalived"
                  hosts  = %s
                  %s
                }
                """.formatted(hosts, arguments));
    }
}
