package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Runs the core commands from the command line against an in-memory fleet, and checks their output and exit codes. */
class CommandsTest extends FakeFleetFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    CommandsTest() {
        super(TOPOLOGY);
    }

    @Test
    void validate_counts_the_resources_of_a_valid_topology() {
        Result result = cli.expect(0, "validate");
        assertThat(result.out()).isEqualTo("The topology is valid. It has 2 things.\n");
    }

    @Test
    void validate_reports_every_error_with_its_line_and_creates_no_state() {
        cli.write("main.hcl", "thing \"a\" {\n  colour = \"red\"\n}\nthing \"b\" { from = thing.c.id }\n");

        Result result = cli.expect(1, "validate");
        assertThat(result.err())
                .contains("on main.hcl line 2, in thing \"a\":\n   2:   colour = \"red\"\n        ^^^^^^\n")
                .contains("Did you mean \"color\"?")
                .contains("on main.hcl line 4");
        assertThat(cli.file(".skep")).doesNotExist();
    }

    @Test
    void validate_reports_errors_as_json() {
        cli.write("main.hcl", "thing \"a\" {\n  colour = \"red\"\n}\n");

        Result result = cli.expect(1, "validate", "-json");
        assertThat(result.out())
                .startsWith("{\"format_version\":\"1.0\",\"valid\":false,\"error_count\":1,\"warning_count\":0,"
                        + "\"diagnostics\":[{\"severity\":\"error\",\"summary\":\"Unknown attribute\"");
    }

    @Test
    void validate_reports_a_dependency_cycle() {
        cli.write("main.hcl", "thing \"a\" { depends_on = [thing.b] }\nthing \"b\" { depends_on = [thing.a] }\n");

        Result result = cli.expect(1, "validate");
        assertThat(result.err()).contains("thing.a (main.hcl:1:1)", "thing.b (main.hcl:2:1)");
    }

    @Test
    void plan_shows_the_changes_without_applying_them() {
        Result result = cli.expect(0, "plan");
        assertThat(result.out()).isEqualTo("""
                        skep will perform the following actions:

                          # thing.a will be created
                              + color = "red"
                          # thing.b will be created
                              + color = "blue"
                              + from  = (known after apply)

                        Plan: 2 to add, 0 to change, 0 to destroy.

                        To perform these actions, run:
                          skep -chdir=HERE apply
                        """);
        assertThat(cli.fleet.operations()).isEmpty();
    }

    @Test
    void plan_with_detailed_exitcode_reports_whether_there_are_changes() {
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isEqualTo(2);
        cli.run("apply", "-auto-approve");

        Result result = cli.expect(0, "plan", "-detailed-exitcode");
        assertThat(result.out())
                .isEqualTo("Refreshed 2 resources in 0.0s.\nNo changes. The cluster matches the topology.\n");
    }

    @Test
    void apply_performs_the_plan_after_approval() {
        Result result = cli.runWithInput("yes\n", "apply");

        assertThat(result.exit()).isZero();
        assertThat(cli.fleet.operations())
                .containsExactly("make thing.a", "dress thing.a", "make thing.b", "dress thing.b");
        assertThat(result.out())
                .contains("Perform these actions? Type \"yes\" to confirm.")
                .contains("thing.a: Make thing.a ...\nthing.a: Make thing.a: done after 0.0s\n")
                .endsWith("""
                        Apply complete! Resources: 2 added, 0 changed, 0 destroyed. Took 0.0s.

                        Outputs:
                        first = "id1"
                        """);
    }

    @Test
    void any_answer_other_than_yes_cancels_the_apply() {
        Result result = cli.runWithInput("y\n", "apply");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.out()).endsWith("Canceled. Nothing was changed.\n");
        assertThat(cli.fleet.operations()).isEmpty();
    }

    @Test
    void apply_without_input_suggests_auto_approve() {
        for (Result result : new Result[] {cli.run("apply"), cli.runWithInput("yes\n", "apply", "-input=false")}) {
            assertThat(result.exit()).isEqualTo(1);
            assertThat(result.err()).contains("-auto-approve");
        }
        assertThat(cli.fleet.operations()).isEmpty();
    }

    @Test
    void a_saved_plan_is_applied_without_approval_or_topology_files() throws IOException {
        Result plan = cli.run("plan", "-out=p.plan");
        assertThat(plan.out())
                .endsWith("Saved the plan. To perform exactly these actions, run:\n  skep -chdir=HERE apply p.plan\n");
        Files.delete(cli.file("main.hcl"));

        cli.expect(0, "apply", "p.plan");
        assertThat(cli.fleet.objects()).hasSize(2);
    }

    @Test
    void a_stale_plan_is_refused() {
        cli.run("plan", "-out=p.plan");
        cli.run("apply", "-auto-approve");

        Result result = cli.expect(5, "apply", "p.plan");
        assertThat(result.err()).startsWith("Error: The plan is stale");
    }

    @Test
    void a_failed_step_keeps_completed_steps_and_shows_how_to_resume() {
        cli.fleet.fail("make thing.b", 1);

        Result result = cli.expect(6, "apply", "-auto-approve");
        assertThat(result.out())
                .contains("thing.b: Make thing.b: failed after 0.0s\n  fleet: make thing.b was refused\n")
                .endsWith("""
                        Failed after 0.0s. The steps that completed are in the state.
                        """);
        assertThat(result.err()).isEqualTo("Next step:\n  skep -chdir=HERE apply\n");
        assertThat(cli.run("apply", "-auto-approve").exit()).isZero();
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void a_plan_that_violates_an_invariant_exits_with_8() {
        cli.write("main.hcl", "thing \"square\" {}\n");

        Result result = cli.expect(8, "plan");
        assertThat(result.err()).contains("Error: An invariant would be violated\n\nthing.square is a square.");
    }

    @Test
    void the_lock_of_another_run_is_respected_unless_locking_is_disabled() throws InterruptedException {
        cli.run("plan");
        var store = new LocalStateStore(cli.file(".skep"), new ResourceTypes(java.util.List.of()), Pace.real());
        try (var _ = store.lock("a test", Duration.ZERO)) {
            Result result = cli.expect(4, "plan");
            assertThat(result.err()).contains("a test");
            assertThat(cli.run("plan", "-lock=false").exit()).isZero();
        }
        assertThat(cli.run("plan", "-lock-timeout=5").exit()).isEqualTo(1);
        assertThat(cli.run("plan", "-lock-timeout=99999999999999999999s").err()).contains("Invalid value");
    }

    @Test
    void drift_is_shown_and_reverted_but_not_detected_without_refresh() {
        cli.run("apply", "-auto-approve");
        cli.fleet.changeExternally("thing.a", "color", Values.text("green"));

        assertThat(cli.run("plan", "-refresh=false").out()).contains("No changes.");
        assertThat(cli.run("plan").out())
                .contains("Objects have changed outside of skep\n\n  # thing.a has changed\n")
                .contains("~ color = \"red\" -> \"green\"")
                .contains("~ color = \"green\" -> \"red\"");
        assertThat(cli.run("apply", "-auto-approve").out()).contains("0 added, 1 changed, 0 destroyed.");
    }

    @Test
    void target_plans_only_the_targets_and_their_dependencies() {
        assertThat(cli.run("plan", "-target", "thing.a").out()).contains("Plan: 1 to add");
        assertThat(cli.run("plan", "-target=thing.b").out()).contains("Plan: 2 to add");

        Result result = cli.expect(1, "plan", "-target=thing.x");
        assertThat(result.err()).contains("No resource in the topology or the state matches thing.x.");
    }

    @Test
    void the_last_variable_on_the_command_line_wins() {
        cli.write("main.hcl", "variable \"c\" {\n  type = string\n}\nthing \"a\" { color = var.c }\n")
                .write("file.skepvars", "c = \"filed\"\n");

        assertThat(cli.run("plan", "-var-file=file.skepvars", "-var=c=typed").out())
                .contains("\"typed\"");
        assertThat(cli.run("plan", "-var=c=typed", "-var-file=file.skepvars").out())
                .contains("\"filed\"");
        assertThat(cli.run("plan", "-var=c=first", "-var", "c=second").out()).contains("\"second\"");
        assertThat(cli.run("plan", "-var", "c").exit()).isEqualTo(1);
        Result missing = cli.expect(1, "plan");
        assertThat(missing.err()).contains("SKEP_VAR_c");
    }

    @Test
    void a_secret_reaches_the_fleet_but_no_output_or_file() throws IOException {
        cli.write("main.hcl", """
                variable "p" {
                  type      = string
                  sensitive = true
                }
                thing "a" { password = "<${var.p}>" }
                """);
        cli.setEnvironment("SKEP_VAR_p", "canary-in-the-mine");

        Result plan = cli.run("plan", "-out=p.plan");
        Result apply = cli.run("apply", "p.plan");

        assertThat(apply.err()).isEmpty();
        assertThat(apply.exit()).isZero();
        assertThat(Values.textOf(cli.fleet.objects().getFirst().values(), "password"))
                .contains("<canary-in-the-mine>");
        assertThat(plan.out()).contains("+ password = (sensitive value)");
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isZero();
        for (Result result : new Result[] {plan, apply, cli.run("show"), cli.run("show", "-json", "p.plan")}) {
            assertThat(result.out() + result.err()).doesNotContain("canary");
        }
        try (var files = Files.walk(cli.file("."))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file)).as(file.toString()).doesNotContain("canary");
            }
        }
    }

    @Test
    void a_saved_plan_requires_its_sensitive_variables_again() {
        cli.write("main.hcl", """
                variable "p" {
                  type      = string
                  sensitive = true
                }
                thing "a" { password = var.p }
                """);
        cli.run("plan", "-out=p.plan", "-var=p=right-secret");

        Result withoutVariable = cli.expect(1, "apply", "p.plan");
        assertThat(withoutVariable.err()).contains("sensitive variable \"p\"");
        assertThat(cli.run("apply", "p.plan", "-var=p=wrong-secret").exit()).isEqualTo(5);
        assertThat(cli.run("apply", "p.plan", "-var=p=right-secret").exit()).isZero();
    }

    @Test
    void destroy_removes_everything_after_approval() {
        cli.run("apply", "-auto-approve");

        Result result = cli.runWithInput("yes\n", "destroy");

        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .contains("Destroy all of these resources?")
                .contains("Plan: 0 to add, 0 to change, 2 to destroy.")
                .endsWith("Destroy complete! Resources: 0 added, 0 changed, 2 destroyed. Took 0.0s.\n");
        assertThat(cli.fleet.objects()).isEmpty();
        assertThat(cli.run("state", "list").out()).isEmpty();
        assertThat(cli.run("destroy").out()).contains("No changes.");
    }

    @Test
    void show_prints_the_state() {
        assertThat(cli.run("show").out()).isEqualTo("No state exists yet.\n");
        cli.run("apply", "-auto-approve");

        assertThat(cli.run("show").out()).isEqualTo("""
                        # thing.a
                        thing "a" {
                            color = "red"

                            # outputs
                            id = "id1"
                        }

                        # thing.b
                        thing "b" {
                            color = "blue"
                            from  = "id1"

                            # outputs
                            id = "id2"
                        }

                        Outputs:

                        first = "id1"
                        """);
        assertThat(cli.run("show", "-json").out())
                .contains("\"values\":{\"outputs\":{\"first\":{\"sensitive\":false,\"value\":\"id1\"}}");
    }

    @Test
    void show_prints_a_saved_plan_as_plan_did() {
        String planOutput = cli.run("plan", "-out=p.plan").out();

        String showOutput = cli.run("show", "p.plan").out();

        assertThat(planOutput).contains(showOutput.strip());
        assertThat(cli.run("show", "-json", "p.plan").out())
                .contains("\"resource_changes\":[{\"address\":\"thing.a\"", "\"prior_state\":", "\"applyable\":true");
        Result missing = cli.expect(1, "show", "q.plan");
        assertThat(missing.err()).contains("q.plan");
    }

    @Test
    void output_prints_one_output_or_all() {
        cli.run("apply", "-auto-approve");

        assertThat(cli.run("output").out()).isEqualTo("first = \"id1\"\n");
        assertThat(cli.run("output", "first").out()).isEqualTo("\"id1\"\n");
        assertThat(cli.run("output", "-raw", "first").out()).isEqualTo("id1");
        assertThat(cli.run("output", "-json").out()).isEqualTo("{\"first\":{\"sensitive\":false,\"value\":\"id1\"}}\n");
        Result mistyped = cli.expect(1, "output", "frist");
        assertThat(mistyped.err()).contains("Did you mean \"first\"?");
    }

    @Test
    void state_lists_and_shows_resources() {
        cli.run("apply", "-auto-approve");

        assertThat(cli.run("state", "list").out()).isEqualTo("thing.a\nthing.b\n");
        assertThat(cli.run("state", "list", "thing.b").out()).isEqualTo("thing.b\n");
        assertThat(cli.run("state", "show", "thing.a").out())
                .startsWith("# thing.a\nthing \"a\" {\n    color = \"red\"\n");
        Result mistyped = cli.expect(1, "state", "show", "thing.aa");
        assertThat(mistyped.err()).contains("Did you mean thing.a?");
        assertThat(cli.run("state").exit()).isEqualTo(1);
    }

    @Test
    void apply_with_json_streams_json_lines() {
        Result result = cli.expect(0, "apply", "-auto-approve", "-json");
        assertThat(result.out().lines())
                .allMatch(line -> line.startsWith("{\"@level\":"))
                .extracting(line -> line.replaceAll(".*\"type\":\"(\\w+)\".*", "$1"))
                .startsWith("version", "refresh_start")
                .containsSubsequence(
                        "planned_change", "change_summary", "apply_start", "apply_progress", "apply_complete")
                .endsWith("change_summary", "outputs");
    }

    @Test
    void json_includes_output_changes_and_the_actions_of_a_saved_plan() {
        assertThat(cli.run("plan", "-out=p.plan", "-json").out())
                .contains("\"outputs\":{\"first\":{\"sensitive\":false,\"action\":\"create\"}}");

        Result result = cli.run("apply", "-json", "p.plan");

        assertThat(result.out().lines().filter(line -> line.contains("\"type\":\"apply_")))
                .isNotEmpty()
                .allMatch(line -> line.contains("\"action\":\"create\""));
    }

    @Test
    void json_reports_errors_as_diagnostics() {
        cli.run("plan", "-out=p.plan");
        cli.run("apply", "-auto-approve");

        Result result = cli.expect(5, "apply", "-json", "p.plan");
        assertThat(result.out())
                .contains(
                        "\"type\":\"diagnostic\",\"diagnostic\":{\"severity\":\"error\",\"summary\":\"The plan is stale");
    }

    @Test
    void suggests_corrections_for_mistyped_commands_and_flags() {
        assertThat(cli.run("aply").err()).contains("Did you mean \"apply\"?");
        assertThat(cli.run("apply", "-auto-aprove").err()).contains("--auto-approve");
    }
}
