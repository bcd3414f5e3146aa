package io.skep.cli.scenarios.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Tests the warning about addresses that engines should reach without their proxy. The addresses come from the specs of
 * two other modules.
 */
class NoProxyTest extends CommandFixture {

    private static final String TOPOLOGY = """
            host "manager" {
              for_each = {
                "203.0.113.1" = null, "203.0.113.2" = "198.51.100.2:2377", "203.0.113.3" = "eth1"
                "10.0.0.4" = null, "five.example.org" = "198.18.0.0/24"
              }
              name = replace("m${each.key}", ".", "-")
              driver "generic" { address = each.key }
              engine {}
              swarm { role = "manager"  advertise_addr = each.value }
            }
            host "worker" {
              driver "generic" { address = "203.0.113.9" }
              engine {
                proxy { PROXY }
              }
              swarm { role = "worker" }
            }
            """;

    @Test
    void warns_about_public_manager_addresses_and_suggests_a_no_proxy_list() throws IOException {
        assertThat(validate("https = \"http://proxy:3128\""))
                .contains(
                        "engine.worker (main.hcl:",
                        "\"192.168.0.0/16\", \"198.18.0.0/24\", \"198.51.100.2\", \"203.0.113.1\"]");
    }

    @Test
    void does_not_warn_with_an_explicit_no_proxy_list_or_without_a_proxy() throws IOException {
        assertThat(validate("http = \"http://proxy:3128\"  no_proxy = []")).doesNotContain("proxy");
        assertThat(validate("")).doesNotContain("proxy");
    }

    private String validate(String proxy) throws IOException {
        writeTopology(TOPOLOGY.replace("PROXY", proxy));
        RunResult result = expect(0, "validate");
        return (result.out() + result.err()).replaceAll("[\\s│]+", " ");
    }
}
