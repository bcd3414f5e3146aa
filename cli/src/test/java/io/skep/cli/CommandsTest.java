package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the core commands from the command line against an in-memory fleet, and checks their output and exit codes. */
class CommandsTest {
    private static final String TWO = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    private Playground here;

    @BeforeEach
    void directory(@TempDir Path directory) {
        here = new Playground(directory).write("main.hcl", TWO);
    }

    @Test
    void validate_counts_the_resources_of_a_valid_topology() {
        Left left = here.type("validate");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).isEqualTo("The topology is valid. It has 2 things.\n");
    }

    @Test
    void validate_reports_every_error_with_its_line_and_creates_no_state() {
        here.write("main.hcl", "thing \"a\" {\n  colour = \"red\"\n}\nthing \"b\" { from = thing.c.id }\n");

        Left left = here.type("validate");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err())
                .contains("on main.hcl line 2, in thing \"a\":\n   2:   colour = \"red\"\n        ^^^^^^\n")
                .contains("Did you mean \"color\"?")
                .contains("on main.hcl line 4");
        assertThat(here.file(".skep")).doesNotExist();
    }

    @Test
    void validate_reports_errors_as_json() {
        here.write("main.hcl", "thing \"a\" {\n  colour = \"red\"\n}\n");

        Left left = here.type("validate", "-json");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.out())
                .startsWith("{\"format_version\":\"1.0\",\"valid\":false,\"error_count\":1,\"warning_count\":0,"
                        + "\"diagnostics\":[{\"severity\":\"error\",\"summary\":\"Unknown attribute\"");
    }

    @Test
    void validate_reports_a_dependency_cycle() {
        here.write("main.hcl", "thing \"a\" { depends_on = [thing.b] }\nthing \"b\" { depends_on = [thing.a] }\n");

        Left left = here.type("validate");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err()).contains("thing.a (main.hcl:1:1)", "thing.b (main.hcl:2:1)");
    }

    @Test
    void plan_shows_the_changes_without_applying_them() {
        Left left = here.type("plan");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).isEqualTo("""
                        Refreshed 2 resources in 0.0s.
                        Resource actions are indicated with the following symbols:
                           + create

                        skep will perform the following actions:

                        Others

                          # thing.a will be created
                          + thing "a" {
                              + color = "red"
                            }

                          # thing.b will be created
                          + thing "b" {
                              + color = "blue"
                              + from  = (known after apply)
                            }

                        Plan: 2 to add, 0 to change, 0 to destroy.

                        Changes to outputs:
                          + first = (known after apply)

                        To perform these actions, run:
                          skep -chdir=HERE apply
                        """);
        assertThat(here.fleet.operations()).isEmpty();
    }

    @Test
    void plan_with_detailed_exitcode_reports_whether_there_are_changes() {
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isEqualTo(2);
        here.type("apply", "-auto-approve");

        Left left = here.type("plan", "-detailed-exitcode");

        assertThat(left.exit()).isZero();
        assertThat(left.out())
                .isEqualTo("Refreshed 2 resources in 0.0s.\nNo changes. The cluster matches the topology.\n");
    }

    @Test
    void apply_performs_the_plan_after_approval() {
        Left left = here.answering("yes\n", "apply");

        assertThat(left.exit()).isZero();
        assertThat(here.fleet.operations()).containsExactly("make thing.a", "dress thing.a", "make thing.b", "dress thing.b");
        assertThat(left.out())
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
        Left left = here.answering("y\n", "apply");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.out()).endsWith("Canceled. Nothing was changed.\n");
        assertThat(here.fleet.operations()).isEmpty();
    }

    @Test
    void apply_without_input_suggests_auto_approve() {
        for (Left left : new Left[] {here.type("apply"), here.answering("yes\n", "apply", "-input=false")}) {
            assertThat(left.exit()).isEqualTo(1);
            assertThat(left.err()).contains("-auto-approve");
        }
        assertThat(here.fleet.operations()).isEmpty();
    }

    @Test
    void a_saved_plan_is_applied_without_approval_or_topology_files() throws IOException {
        Left plan = here.type("plan", "-out=p.plan");
        assertThat(plan.out())
                .endsWith("Saved the plan. To perform exactly these actions, run:\n  skep -chdir=HERE apply p.plan\n");
        Files.delete(here.file("main.hcl"));

        Left left = here.type("apply", "p.plan");

        assertThat(left.exit()).isZero();
        assertThat(here.fleet.objects()).hasSize(2);
    }

    @Test
    void a_stale_plan_is_refused() {
        here.type("plan", "-out=p.plan");
        here.type("apply", "-auto-approve");

        Left left = here.type("apply", "p.plan");

        assertThat(left.exit()).isEqualTo(5);
        assertThat(left.err()).startsWith("Error: The plan is stale");
    }

    @Test
    void a_failed_step_keeps_completed_steps_and_shows_how_to_resume() {
        here.fleet.fail("make thing.b", 1);

        Left left = here.type("apply", "-auto-approve");

        assertThat(left.exit()).isEqualTo(6);
        assertThat(left.out())
                .contains("thing.b: Make thing.b: failed after 0.0s\n  fleet: make thing.b was refused\n")
                .endsWith("""
                        Failed after 0.0s. Steps: 2 completed, 1 failed, 1 not started.
                        Completed steps are in the state. To resume, run:
                          skep -chdir=HERE apply
                        """);
        assertThat(here.type("apply", "-auto-approve").exit()).isZero();
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void a_plan_that_violates_an_invariant_exits_with_8() {
        here.write("main.hcl", "thing \"square\" {}\n");

        Left left = here.type("plan");

        assertThat(left.exit()).isEqualTo(8);
        assertThat(left.err()).contains("Error: An invariant would be violated\n\nthing.square is a square.");
    }

    @Test
    void the_lock_of_another_run_is_respected_unless_locking_is_disabled() throws InterruptedException {
        here.type("plan");
        var store = new LocalStateStore(
                here.file(".skep"),
                new ResourceTypes(java.util.List.of()),
                Pace.real());
        try (var _ = store.lock("a test", Duration.ZERO)) {
            Left left = here.type("plan");
            assertThat(left.exit()).isEqualTo(4);
            assertThat(left.err()).contains("a test");
            assertThat(here.type("plan", "-lock=false").exit()).isZero();
        }
        assertThat(here.type("plan", "-lock-timeout=5").exit()).isEqualTo(1);
    }

    @Test
    void drift_is_shown_and_reverted_but_not_detected_without_refresh() {
        here.type("apply", "-auto-approve");
        here.fleet.changeExternally("thing.a", "color", Values.text("green"));

        assertThat(here.type("plan", "-refresh=false").out()).contains("No changes.");
        assertThat(here.type("plan").out())
                .contains("Objects have changed outside of skep\n\n  # thing.a has changed\n")
                .contains("~ color = \"red\" -> \"green\"")
                .contains("~ color = \"green\" -> \"red\"");
        assertThat(here.type("apply", "-auto-approve").out()).contains("0 added, 1 changed, 0 destroyed.");
    }

    @Test
    void target_plans_only_the_targets_and_their_dependencies() {
        assertThat(here.type("plan", "-target", "thing.a").out()).contains("Plan: 1 to add");
        assertThat(here.type("plan", "-target=thing.b").out()).contains("Plan: 2 to add");

        Left left = here.type("plan", "-target=thing.x");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err()).contains("No resource in the topology or the state matches thing.x.");
    }

    @Test
    void the_last_variable_on_the_command_line_wins() {
        here.write("main.hcl", "variable \"c\" {\n  type = string\n}\nthing \"a\" { color = var.c }\n")
                .write("file.skepvars", "c = \"filed\"\n");

        assertThat(here.type("plan", "-var-file=file.skepvars", "-var=c=typed").out())
                .contains("\"typed\"");
        assertThat(here.type("plan", "-var=c=typed", "-var-file=file.skepvars").out())
                .contains("\"filed\"");
        assertThat(here.type("plan", "-var=c=first", "-var", "c=second").out()).contains("\"second\"");
        assertThat(here.type("plan", "-var", "c").exit()).isEqualTo(1);
        Left missing = here.type("plan");
        assertThat(missing.exit()).isEqualTo(1);
        assertThat(missing.err()).contains("SKEP_VAR_c");
    }

    @Test
    void a_secret_reaches_the_fleet_but_no_output_or_file() throws IOException {
        here.write("main.hcl", """
                variable "p" {
                  type      = string
                  sensitive = true
                }
                thing "a" { password = "<${var.p}>" }
                """);
        here.environment("SKEP_VAR_p", "canary-in-the-mine");

        Left plan = here.type("plan", "-out=p.plan");
        Left apply = here.type("apply", "p.plan");

        assertThat(apply.err()).isEmpty();
        assertThat(apply.exit()).isZero();
        assertThat(Values.textOf(here.fleet.objects().getFirst().values(), "password"))
                .contains("<canary-in-the-mine>");
        assertThat(plan.out()).contains("+ password = (sensitive value)");
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
        for (Left left : new Left[] {plan, apply, here.type("show"), here.type("show", "-json", "p.plan")}) {
            assertThat(left.out() + left.err()).doesNotContain("canary");
        }
        try (var files = Files.walk(here.file("."))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file)).as(file.toString()).doesNotContain("canary");
            }
        }
    }

    @Test
    void a_saved_plan_requires_its_sensitive_variables_again() {
        here.write("main.hcl", """
                variable "p" {
                  type      = string
                  sensitive = true
                }
                thing "a" { password = var.p }
                """);
        here.type("plan", "-out=p.plan", "-var=p=right-secret");

        Left without = here.type("apply", "p.plan");
        assertThat(without.exit()).isEqualTo(1);
        assertThat(without.err()).contains("sensitive variable \"p\"");
        assertThat(here.type("apply", "p.plan", "-var=p=wrong-secret").exit()).isEqualTo(5);
        assertThat(here.type("apply", "p.plan", "-var=p=right-secret").exit()).isZero();
    }

    @Test
    void destroy_removes_everything_after_approval() {
        here.type("apply", "-auto-approve");

        Left left = here.answering("yes\n", "destroy");

        assertThat(left.exit()).isZero();
        assertThat(left.out())
                .contains("Destroy all of these resources?")
                .contains("Plan: 0 to add, 0 to change, 2 to destroy.")
                .endsWith("Destroy complete! Resources: 0 added, 0 changed, 2 destroyed. Took 0.0s.\n");
        assertThat(here.fleet.objects()).isEmpty();
        assertThat(here.type("state", "list").out()).isEmpty();
        assertThat(here.type("destroy").out()).contains("No changes.");
    }

    @Test
    void show_prints_the_state() {
        assertThat(here.type("show").out()).isEqualTo("No state exists yet.\n");
        here.type("apply", "-auto-approve");

        assertThat(here.type("show").out()).isEqualTo("""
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
        assertThat(here.type("show", "-json").out())
                .contains("\"values\":{\"outputs\":{\"first\":{\"sensitive\":false,\"value\":\"id1\"}}");
    }

    @Test
    void show_prints_a_saved_plan_as_plan_did() {
        String planned = here.type("plan", "-out=p.plan").out();

        String shown = here.type("show", "p.plan").out();

        assertThat(planned).contains(shown.strip());
        assertThat(here.type("show", "-json", "p.plan").out())
                .contains("\"resource_changes\":[{\"address\":\"thing.a\"", "\"prior_state\":", "\"applyable\":true");
        Left missing = here.type("show", "q.plan");
        assertThat(missing.exit()).isEqualTo(1);
        assertThat(missing.err()).contains("q.plan");
    }

    @Test
    void output_prints_one_output_or_all() {
        here.type("apply", "-auto-approve");

        assertThat(here.type("output").out()).isEqualTo("first = \"id1\"\n");
        assertThat(here.type("output", "first").out()).isEqualTo("\"id1\"\n");
        assertThat(here.type("output", "-raw", "first").out()).isEqualTo("id1");
        assertThat(here.type("output", "-json").out())
                .isEqualTo("{\"first\":{\"sensitive\":false,\"value\":\"id1\"}}\n");
        Left mistyped = here.type("output", "frist");
        assertThat(mistyped.exit()).isEqualTo(1);
        assertThat(mistyped.err()).contains("Did you mean \"first\"?");
    }

    @Test
    void state_lists_and_shows_resources() {
        here.type("apply", "-auto-approve");

        assertThat(here.type("state", "list").out()).isEqualTo("thing.a\nthing.b\n");
        assertThat(here.type("state", "list", "thing.b").out()).isEqualTo("thing.b\n");
        assertThat(here.type("state", "show", "thing.a").out())
                .startsWith("# thing.a\nthing \"a\" {\n    color = \"red\"\n");
        Left mistyped = here.type("state", "show", "thing.aa");
        assertThat(mistyped.exit()).isEqualTo(1);
        assertThat(mistyped.err()).contains("Did you mean thing.a?");
        assertThat(here.type("state").exit()).isEqualTo(1);
    }

    @Test
    void apply_with_json_streams_json_lines() {
        Left left = here.type("apply", "-auto-approve", "-json");

        assertThat(left.exit()).isZero();
        assertThat(left.out().lines())
                .allMatch(line -> line.startsWith("{\"@level\":"))
                .extracting(line -> line.replaceAll(".*\"type\":\"(\\w+)\".*", "$1"))
                .startsWith("version", "refresh_start")
                .containsSubsequence(
                        "planned_change", "change_summary", "apply_start", "apply_progress", "apply_complete")
                .endsWith("change_summary", "outputs");
    }

    @Test
    void json_includes_output_changes_and_the_actions_of_a_saved_plan() {
        assertThat(here.type("plan", "-out=p.plan", "-json").out())
                .contains("\"outputs\":{\"first\":{\"sensitive\":false,\"action\":\"create\"}}");

        Left left = here.type("apply", "-json", "p.plan");

        assertThat(left.out().lines().filter(line -> line.contains("\"type\":\"apply_")))
                .isNotEmpty()
                .allMatch(line -> line.contains("\"action\":\"create\""));
    }

    @Test
    void json_reports_errors_as_diagnostics() {
        here.type("plan", "-out=p.plan");
        here.type("apply", "-auto-approve");

        Left left = here.type("apply", "-json", "p.plan");

        assertThat(left.exit()).isEqualTo(5);
        assertThat(left.out())
                .contains(
                        "\"type\":\"diagnostic\",\"diagnostic\":{\"severity\":\"error\",\"summary\":\"The plan is stale");
    }

    @Test
    void suggests_corrections_for_mistyped_commands_and_flags() {
        assertThat(here.type("aply").err()).contains("Did you mean \"apply\"?");
        assertThat(here.type("apply", "-auto-aprove").err()).contains("--auto-approve");
    }
}
