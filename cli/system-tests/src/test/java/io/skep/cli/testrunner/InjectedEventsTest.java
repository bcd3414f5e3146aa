package io.skep.cli.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the events that a run's {@code world} block injects into the simulation. */
class InjectedEventsTest {

    @TempDir
    private Path directory;

    private TestPlayground playground = new TestPlayground(Path.of(""));

    @BeforeEach
    void setUp() throws IOException {
        playground = new TestPlayground(directory).withCluster();
    }

    @Test
    void detects_and_recreates_a_vanished_host() throws IOException {
        RunResult result = playground.runTest("""
                run "made" {}
                run "missed" {
                  command = plan
                  world { vanish = [host.worker[0]] }
                  assert {
                    condition     = length(plan.resource_drift) > 0 && world.hosts == ["manager"]
                    error_message = "It is missed."
                  }
                  assert {
                    condition     = contains([for c in plan.resource_changes : c.address if c.change.actions == ["create"]], "host.worker[0]")
                    error_message = "It is to be made again."
                  }
                }
                run "repaired" {
                  assert {
                    condition     = world.hosts == ["manager", "worker-0"]
                    error_message = "It is there again."
                  }
                }
                run "quiet" {
                  command = plan
                  assert {
                    condition     = !plan.applyable
                    error_message = "Nothing is left to do."
                  }
                }
                """);

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("Success! 4 passed, 0 failed.");
    }

    @Test
    void faults_last_for_one_run_and_can_be_expected() throws IOException {
        RunResult result = playground.runTest("""
                run "broken" {
                  world { faults = { seed = 1, fail = 1 } }
                  expect_failures = [host.manager, host.worker]
                }
                run "repaired" {
                  assert {
                    condition     = length(world.hosts) == 2
                    error_message = "Both are there."
                  }
                }
                """);

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("Success! 2 passed, 0 failed.");
    }

    @Test
    void an_apply_that_defers_a_change_fails_its_run() throws IOException {
        playground.write("main.hcl", """
                variable "key" { sensitive = true }
                variable "motd" { default = "one" }
                host "solo" {
                  driver "simulated" {}
                }
                file "motd" {
                  path    = "/etc/motd"
                  content = var.motd
                }
                """);

        RunResult result = playground.runTest("""
                run "made" {}
                run "edited" {
                  variables { motd = "two" }
                  world { cut = [host.solo] }
                }
                """);

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.out() + result.err()).contains("Change deferred");
    }

    @Test
    void an_unexpected_fault_skips_the_remaining_runs() throws IOException {
        String text = """
                run "broken" {
                  world { faults = { seed = 1, fail = 1 } }
                }
                run "never" {}
                """;
        RunResult result = playground.runTest(text);

        assertThat(result.err()).containsIgnoringWhitespaces("Apply failed", "a simulated fault");
        assertThat(result.out()).contains("run \"broken\"... fail", "run \"never\"... skip", "1 skipped");
        assertThat(playground.runTest(text)).isEqualTo(result);
    }

    @Test
    void reboots_and_disconnects_hosts_and_advances_the_clock() throws IOException {
        RunResult result = playground.runTest("""
                run "made" {}
                run "rebooted" {
                  world {
                    reboot = ["worker-0"]
                    pass   = "1h"
                  }
                }
                run "cut" {
                  command = plan
                  world { cut = [host.manager] }
                }
                """);

        assertThat(result.out()).contains("run \"rebooted\"... pass", "run \"cut\"... fail");
        assertThat(result.err()).contains("connection timed out");
    }

    @Test
    void reports_an_invalid_world_block_with_its_location() throws IOException {
        RunResult result = playground.runTest("""
                run "wrong" {
                  world {
                    vanish = ["ghost"]
                    faults = { fial = 1 }
                    wobble = true
                  }
                }
                """);

        assertThat(result.err())
                .containsIgnoringWhitespaces(
                        "Host ghost does not exist in the simulation before this run. No hosts exist yet.",
                        "Unknown fault \"fial\"",
                        "\"wobble\"",
                        "line 4");
        assertThat(result.exit()).isEqualTo(1);
    }
}
