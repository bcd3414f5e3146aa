package io.skep.cli.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how runs execute and which values their assertions can use. */
class RunsTest {

    @TempDir
    private Path directory;

    private TestPlayground playground = new TestPlayground(Path.of(""));

    @BeforeEach
    void setUp() throws IOException {
        playground = new TestPlayground(directory).withCluster();
    }

    @Test
    void assertions_see_applied_values_regardless_of_the_driver() throws IOException {
        RunResult result = playground.runTest("""
                run "all_there" {
                  variables { workers = 2 }
                  assert {
                    condition     = length(host.worker) == 2 && length(world.hosts) == 3
                    error_message = "Two workers."
                  }
                  assert {
                    condition     = startswith(host.manager.address, "10.") && output.first == host.manager.address
                    error_message = "The manager has an address of the simulated world."
                  }
                  assert {
                    condition     = service.web.replicas == local.all && local.all == var.workers + 1
                    error_message = "One for each host."
                  }
                  assert {
                    condition     = output.names == ["worker-0", "worker-1"]
                    error_message = "Names."
                  }
                }
                """);

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).isEqualTo("""
                tests/one.skeptest.hcl... in progress
                  run "all_there"... pass
                tests/one.skeptest.hcl... tearing down
                tests/one.skeptest.hcl... pass

                Success! 1 passed, 0 failed.
                """);
        assertThat(result.exit()).isZero();
        assertThat(directory.resolve(".skep")).doesNotExist();
    }

    @Test
    void a_failed_assertion_shows_its_location_and_values_and_later_runs_continue() throws IOException {
        RunResult result = playground.runTest("""
                run "wrong" {
                  assert {
                    condition     = length(host.worker) == var.workers + 1
                    error_message = "There are ${length(host.worker)}."
                  }
                }
                run "right" {
                  assert {
                    condition     = true
                    error_message = "Never."
                  }
                }
                """);

        assertThat(result.out())
                .contains("  run \"wrong\"... fail", "  run \"right\"... pass", "Failure! 1 passed, 1 failed.");
        assertThat(result.err())
                .contains(
                        "Error: Test assertion failed",
                        "on tests/one.skeptest.hcl line 4, in assert:",
                        "var.workers is 1",
                        "There are 1.");
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void runs_of_a_file_share_a_sandbox_and_see_earlier_outputs() throws IOException {
        RunResult result = playground.runTest("""
                run "first" {}
                run "second" {
                  variables { workers = length(run.first.names) + 1 }
                  assert {
                    condition     = run.first.first == host.manager.address
                    error_message = "The manager stays."
                  }
                  assert {
                    condition     = length([for c in plan.resource_changes : c if c.change.actions == ["create"] && c.type == "host"]) == 1
                    error_message = "One more."
                  }
                }
                """);

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("Success! 2 passed, 0 failed.");
    }

    @Test
    void each_file_starts_with_an_empty_sandbox() throws IOException {
        String text = """
                variables { key = "k" }
                run "new" {
                  command = plan
                  assert {
                    condition     = alltrue([for c in plan.resource_changes : c.change.actions == ["create"]]) && world.hosts == []
                    error_message = "All is new."
                  }
                }
                run "made" {}
                """;
        playground.write("one.skeptest.hcl", text).write("tests/two.skeptest.hcl", text);

        RunResult result = playground.run("test");

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("one.skeptest.hcl... pass", "tests/two.skeptest.hcl... pass", "4 passed");
    }

    @Test
    void a_plan_run_knows_stored_values_but_not_those_of_new_resources() throws IOException {
        RunResult result = playground.runTest("""
                run "made" {}
                run "more" {
                  command = plan
                  variables { workers = 2 }
                  assert {
                    condition     = startswith(host.manager.address, "10.")
                    error_message = "Known since the first run."
                  }
                  assert {
                    condition     = host.worker[1].address != ""
                    error_message = "Never said."
                  }
                }
                run "after" {}
                """);

        assertThat(result.err())
                .contains(
                        "Error: Condition is not known yet",
                        "host.worker[1].address is (known after apply)",
                        "command = apply")
                .doesNotContain("Never said");
        assertThat(result.out())
                .contains("run \"more\"... fail", "run \"after\"... skip", "1 passed, 1 failed, 1 skipped");
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void rejects_an_unknown_output_of_a_plan_run_as_a_variable_value() throws IOException {
        playground.write("more.hcl", "variable \"other\" {\n  type = string\n  default = \"\"\n}\n");

        RunResult result = playground.runTest("""
                run "planned" { command = plan }
                run "next" {
                  variables { other = run.planned.first }
                }
                """);

        assertThat(result.err()).contains("Value is not known yet", "line 4", "Set command = apply in that run.");
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void supports_the_options_of_the_plan_command() throws IOException {
        RunResult result = playground.runTest("""
                run "made" {}
                run "recreated" {
                  command = plan
                  plan_options { replace = [host.worker[0]] }
                  assert {
                    condition     = contains([for c in plan.resource_changes : c.address if contains(c.change.actions, "delete")], "host.worker[0]")
                    error_message = "It is recreated."
                  }
                }
                run "some" {
                  command = plan
                  variables { workers = 2 }
                  plan_options { target = [service.web] }
                  assert {
                    condition     = !contains([for c in plan.resource_changes : c.address], "host.worker[1]")
                    error_message = "Only the service."
                  }
                }
                run "looked" {
                  plan_options {
                    mode = refresh-only
                  }
                  assert {
                    condition     = plan.resource_drift == []
                    error_message = "Nothing changed behind our back."
                  }
                }
                run "gone" {
                  plan_options { mode = destroy }
                  assert {
                    condition     = world.hosts == []
                    error_message = "All is gone."
                  }
                }
                """);

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("Success! 5 passed, 0 failed.");
    }

    @Test
    void never_shows_a_secret() throws IOException {
        RunResult result = playground.runTest("""
                run "secret" {
                  command = plan
                  assert {
                    condition     = var.key == "other"
                    error_message = "It is ${var.key}."
                  }
                }
                """);

        assertThat(result.err())
                .contains("var.key is (sensitive value)", "The error message is sensitive and is not shown.")
                .doesNotContain("hush-hush");
    }

    @Test
    void run_variables_override_file_variables_which_override_the_command_line() throws IOException {
        playground.write("tests/one.skeptest.hcl", """
                variables { key = "k" }
                run "typed" {
                  command = plan
                  assert {
                    condition     = var.workers == 2
                    error_message = "Typed."
                  }
                }
                run "written" {
                  command = plan
                  variables { workers = 3 }
                  expect_failures = [check.few]
                  assert {
                    condition     = var.workers == 3
                    error_message = "Written."
                  }
                }
                """);

        RunResult result = playground.run("test", "-var", "workers=2", "-var=key=x");

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("2 passed");
    }

    @Test
    void verbose_shows_the_plan_or_state_of_each_run() throws IOException {
        playground.write("tests/one.skeptest.hcl", """
                variables { key = "k" }
                run "planned" { command = plan }
                run "made" {}
                """);

        RunResult result = playground.run("test", "-verbose");

        assertThat(result.out())
                .containsSubsequence("run \"planned\"... pass", "to add", "run \"made\"... pass", "host.manager");
        assertThat(result.exit()).isZero();
    }
}
