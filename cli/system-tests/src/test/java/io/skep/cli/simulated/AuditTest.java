package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code hardening = "cis"} and {@code skep audit} on the simulated fleet. */
class AuditTest {

    @TempDir
    private Path directory;

    private SimulatedWorld world = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.NONE);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), new FakePace());

    @BeforeEach
    void createTwoHosts() throws IOException {
        FakePace clock = new FakePace();
        world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, Fate.NONE);
        skep = new SimulatedSkep(directory, world, clock);
        Files.writeString(directory.resolve("main.hcl"), """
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
        RunResult applyResult = skep.run("apply", "-auto-approve");
        assertThat(applyResult.exit()).as(applyResult.out() + applyResult.err()).isZero();
    }

    @Test
    void a_hardened_host_passes_except_where_the_topology_overrides_a_setting() {
        assertThat(skep.run("plan", "-detailed-exitcode").exit()).isZero();

        RunResult result = skep.run("audit");

        assertThat(result.exit()).isEqualTo(1);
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

        RunResult result = skep.run("audit", "-json");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.out()).contains("{\"name\":\"plain\",\"reached\":false,\"why\":");
    }
}
