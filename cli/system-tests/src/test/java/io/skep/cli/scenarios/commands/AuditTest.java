package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code hardening = "cis"} and {@code skep audit} on the simulated fleet. */
class AuditTest extends FleetFixture {

    @BeforeEach
    void createTwoHosts() throws IOException {
        writeTopology("""
                skep { name = "shop" }
                host "hard" {
                  driver "simulated" {}
                  engine {
                    hardening = "cis"
                    options   = { userland-proxy = true }
                  }
                }
                host "plain" {
                  driver "simulated" {}
                  engine {}
                }
                """);
        succeed("apply", "-auto-approve");
    }

    @Test
    void a_hardened_host_passes_except_where_the_topology_overrides_a_setting() {
        assertNoChanges();

        RunResult result = expect(1, "audit");
        String hardenedReport = result.out().substring(0, result.out().indexOf("hard: "));
        String plainReport = result.out().substring(result.out().indexOf("hard: "));
        assertThat(hardenedReport)
                .containsPattern("2\\.2 +pass .* icc is false")
                .containsPattern("2\\.14 +pass ")
                .containsPattern("2\\.16 +fail .* userland-proxy is true; the topology sets this value");
        assertThat(plainReport)
                .containsPattern("2\\.2 +fail .* icc is true\\n")
                .containsPattern("2\\.14 +fail ")
                .containsPattern("plain: \\d+ pass, \\d+ fail, ");
    }

    @Test
    void the_failed_flag_shows_only_failures() {
        RunResult result = skep.run("audit", "-failed");

        assertThat(result.out()).contains(" fail ").doesNotContain(" pass  ", "by hand  ");
    }

    @Test
    void an_unreachable_host_is_an_error() {
        world.cut("plain", Duration.ofHours(1));

        RunResult result = expect(1, "audit", "-json");
        assertThat(result.out()).contains("{\"name\":\"plain\",\"reached\":false,\"why\":");
    }
}
