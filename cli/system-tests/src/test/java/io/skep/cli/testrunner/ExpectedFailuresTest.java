package io.skep.cli.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code expect_failures}. */
class ExpectedFailuresTest {

    @TempDir
    private Path directory;

    private TestPlayground playground = new TestPlayground(Path.of(""));

    @BeforeEach
    void setUp() throws IOException {
        playground = new TestPlayground(directory).withCluster();
    }

    @Test
    void accepts_expected_failures_of_variables_checks_and_policies() throws IOException {
        RunResult result = playground.runTest("""
                run "too_many" {
                  command = plan
                  variables { workers = 7 }
                  expect_failures = [var.workers]
                }
                run "rather_many" {
                  variables { workers = 3 }
                  expect_failures = [check.few]
                }
                run "not_four" {
                  command = plan
                  variables { workers = 4 }
                  expect_failures = [policy.no_four, check.few]
                }
                """);

        assertThat(result.err())
                .contains("check.few was expected to fail in this run, but it did not report an error.")
                .doesNotContain("At most four.", "Not four.", "Rather many.");
        assertThat(result.out())
                .contains("run \"too_many\"... pass", "run \"rather_many\"... pass", "run \"not_four\"... fail");
    }

    @Test
    void reports_unexpected_failures() throws IOException {
        RunResult result = playground.runTest("""
                run "rather_many" {
                  variables { workers = 3 }
                }
                run "too_many" {
                  command = plan
                  variables { workers = 7 }
                }
                """);

        assertThat(result.err()).contains("check.few", "Rather many.", "var.workers: At most four.", "line 7");
        assertThat(result.out()).contains("Failure! 0 passed, 2 failed.");
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void fails_a_run_whose_expected_failure_does_not_occur() throws IOException {
        RunResult result = playground.runTest("""
                run "few" {
                  command = plan
                  expect_failures = [
                    var.workers,
                    host.worker,
                  ]
                }
                """);

        assertThat(result.err())
                .contains(
                        "Missing expected failure",
                        "line 5",
                        "var.workers was expected to fail",
                        "line 6",
                        "host.worker was expected to fail");
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void fails_a_run_whose_expected_failure_prevents_the_apply() throws IOException {
        RunResult result = playground.runTest("""
                run "too_many" {
                  variables { workers = 7 }
                  expect_failures = [var.workers]
                }
                """);

        assertThat(result.err())
                .containsIgnoringWhitespaces(
                        "Expected failure before apply",
                        "var.workers failed as expected during variable validation, so nothing was applied.",
                        "Set command = plan in this run.");
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void accepts_expected_failures_of_preconditions_and_postconditions() throws IOException {
        playground.write("conditions.hcl", """
                network "front" {
                  lifecycle {
                    precondition {
                      condition     = var.workers > 1
                      error_message = "Too few."
                    }
                  }
                }
                service "last" {
                  image = "alpine"
                  lifecycle {
                    postcondition {
                      condition     = host.manager.address == "192.0.2.1"
                      error_message = "Not the address."
                    }
                  }
                }
                """);

        RunResult result = playground.runTest("""
                run "planned" {
                  command         = plan
                  expect_failures = [network.front]
                }
                run "applied" {
                  variables { workers = 2 }
                  expect_failures = [service.last]
                }
                run "unexpected" {
                  command = plan
                }
                """);

        assertThat(result.out())
                .contains("run \"planned\"... pass", "run \"applied\"... pass", "run \"unexpected\"... fail");
        assertThat(result.err()).containsOnlyOnce("Precondition failed").contains("Too few.");
    }

    @Test
    void rejects_an_undeclared_name_in_expect_failures() throws IOException {
        RunResult result = playground.runTest("""
                run "wrong" {
                  command         = plan
                  expect_failures = [check.fex, service.wob]
                }
                """);

        assertThat(result.err())
                .contains(
                        "Unknown name in expect_failures",
                        "The topology does not declare check.fex.",
                        "Did you mean \"check.few\"?",
                        "Did you mean \"service.web\"?");
        assertThat(result.exit()).isEqualTo(1);
    }
}
