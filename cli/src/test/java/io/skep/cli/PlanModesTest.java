package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the planning modes and the options that limit a plan to some resources. */
class PlanModesTest {
    private static final String FOUR = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            thing "web" {
              for_each = toset(["eu", "us"])
              color    = "grey"
            }
            """;

    private Playground here;

    @BeforeEach
    void directory(@TempDir Path directory) {
        here = new Playground(directory).write("main.hcl", FOUR);
    }

    private void nothingIsLeftToDo() {
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void a_wildcard_in_a_target_matches_any_text() {
        assertThat(here.type("plan", "-target=thing.w*").out()).contains("Plan: 2 to add");
        assertThat(here.type("plan", "-target=thing.web[\"e*\"]").out()).contains("Plan: 1 to add");
        assertThat(here.type("plan", "-target=thing.web", "-target=thing.a").out())
                .contains("Plan: 3 to add");
        assertThat(here.type("plan", "-target=thing.x*").exit()).isEqualTo(1);
    }

    @Test
    void exclude_omits_a_resource_and_its_dependents() {
        assertThat(here.type("plan", "-exclude=thing.a").out()).contains("Plan: 2 to add");
        here.type("apply", "-auto-approve", "-exclude=thing.web[\"*\"]");
        assertThat(here.fleet.objects()).extracting(each -> each.address()).containsExactly("thing.a", "thing.b");

        here.type("apply", "-auto-approve");

        nothingIsLeftToDo();
    }

    @Test
    void destroy_with_exclude_keeps_the_dependencies_of_the_excluded_resource() {
        here.type("apply", "-auto-approve");

        here.type("destroy", "-auto-approve", "-exclude=thing.b");

        assertThat(here.fleet.objects()).extracting(each -> each.address()).containsExactly("thing.a", "thing.b");
    }

    @Test
    void target_and_exclude_are_mutually_exclusive() {
        Left left = here.type("plan", "-target=thing.a", "-exclude=thing.b");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err()).contains("Incompatible -target and -exclude options");
    }

    @Test
    void replace_recreates_a_resource_and_its_dependents() {
        here.type("apply", "-auto-approve");
        Map<String, String> before = ids();

        Left left = here.type("plan", "-replace=thing.a", "-out=p");

        assertThat(left.out())
                .contains("# thing.a must be replaced\n  # (because it was requested with -replace)\n")
                .contains("Plan: 2 to add, 0 to change, 2 to destroy.");
        assertThat(here.type("show", "-json", "p").out()).contains("\"action_reason\":\"replace_by_request\"");
        assertThat(here.type("plan", "-replace=thing.a", "-json").out()).contains("\"reason\":\"requested\"");
        assertThat(here.type("apply", "p").exit()).isZero();
        assertThat(ids().keySet()).isEqualTo(before.keySet());
        before.forEach((address, id) -> assertThat(id.equals(ids().get(address)))
                .as("%s keeps its ID", address)
                .isEqualTo(address.startsWith("thing.web")));
        nothingIsLeftToDo();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            thing "webs" { color = "grey" }                             | delete_because_no_resource_config
            thing "c" { color = "grey" }                                | delete_because_no_resource_config
            thing "web" { color = "grey" }                              | delete_because_wrong_repetition
            thing "web" {; count = 1; color = "grey"; }                 | delete_because_wrong_repetition
            thing "web" {; for_each = toset(["eu"]); color = "grey"; }  | delete_because_each_key
            thing "web" {; for_each = toset(["za"]); color = "grey"; }  | delete_because_each_key
            """)
    void json_gives_the_reason_for_deleting_an_instance(String block, String reason) {
        here.type("apply", "-auto-approve");
        here.write("main.hcl", FOUR.substring(0, FOUR.indexOf("thing \"web\"")) + block.replace(';', '\n') + "\n");

        List<String> deletions = here.type("plan", "-json")
                .out()
                .lines()
                .filter(line -> line.contains("\"action\":\"delete\""))
                .toList();

        assertThat(deletions).isNotEmpty().allMatch(line -> line.contains("\"reason\":\"" + reason + "\""));
    }

    @Test
    void json_gives_a_lower_count_as_the_reason_for_a_deletion() {
        String counted = "thing \"web\" {\n  count = %d\n  color = \"grey\"\n}\n";
        here.write("main.hcl", counted.formatted(11)).type("apply", "-auto-approve");

        Left fewer = here.write("main.hcl", counted.formatted(10)).type("plan", "-json");

        assertThat(fewer.out()).containsOnlyOnce("\"reason\":\"delete_because_count_index\"");
    }

    private Map<String, String> ids() {
        return here.fleet.objects().stream().collect(Collectors.toMap(each -> each.address(), each -> each.id()));
    }

    @Test
    void rejects_invalid_replace_and_refresh_only_options() {
        assertThat(here.type("plan", "-replace=thing.x").err()).contains("Invalid -replace address");
        assertThat(here.type("plan", "-replace=thing.b", "-target=thing.a").err())
                .contains("Resource to replace is not in the plan");
        assertThat(here.type("plan", "-replace=thing.b", "-destroy").err()).contains("Incompatible -replace option");
        assertThat(here.type("plan", "-refresh-only", "-destroy").err()).contains("-refresh-only and -destroy are mutually exclusive");
        assertThat(here.type("plan", "-refresh-only", "-refresh=false").err()).contains("Incompatible refresh options");
    }

    @Test
    void refresh_only_updates_the_state_and_changes_no_resource() {
        here.type("apply", "-auto-approve");
        here.fleet.changeExternally("thing.a", "color", Values.text("green"));
        here.fleet.deleteExternally("thing.web[\"eu\"]");
        int acts = here.fleet.operations().size();

        Left plan = here.type("plan", "-refresh-only", "-out=p", "-detailed-exitcode");

        assertThat(plan.exit()).isEqualTo(2);
        assertThat(plan.out())
                .contains("# thing.a has changed", "~ color = \"red\" -> \"green\"")
                .contains("# thing.web[\"eu\"] has been deleted")
                .contains("This is a refresh-only plan, so no resources will change.");
        assertThat(here.type("apply", "p").exit()).isZero();
        assertThat(here.fleet.operations()).hasSize(acts);
        assertThat(here.type("state", "list").out()).doesNotContain("eu");
        assertThat(here.type("state", "show", "thing.a").out()).contains("green");
        assertThat(here.type("plan", "-refresh-only", "-detailed-exitcode").exit())
                .isZero();
        Left next = here.type("plan");
        assertThat(next.out()).contains("~ color = \"green\" -> \"red\"").doesNotContain("outside of skep");
        here.type("apply", "-auto-approve");
        nothingIsLeftToDo();
    }

    @Test
    void refresh_only_keeps_an_unreachable_resource_in_the_state() {
        here.type("apply", "-auto-approve");
        here.fleet.setReachable("thing.a", false);

        here.type("apply", "-refresh-only", "-auto-approve");

        assertThat(here.type("state", "list").out()).contains("thing.a");
    }

    @Test
    void a_plan_without_refresh_is_refused_if_the_resource_has_drifted() {
        here.type("apply", "-auto-approve");
        here.write("main.hcl", FOUR.replace("red", "pink"));
        here.fleet.changeExternally("thing.a", "color", Values.text("green"));

        assertThat(here.type("plan", "-refresh=false", "-out=p").out()).contains("\"red\" -> \"pink\"");
        Left left = here.type("apply", "p");

        assertThat(left.exit()).isEqualTo(5);
        assertThat(left.err()).contains("thing.a");
        assertThat(here.type("apply", "-refresh=false", "-auto-approve").exit()).isEqualTo(5);
    }

    @Test
    void a_plan_without_refresh_is_applied_if_the_state_is_accurate() {
        here.type("apply", "-auto-approve");
        here.write("main.hcl", FOUR.replace("red", "pink"));
        here.type("plan", "-refresh=false", "-out=p");

        assertThat(here.type("apply", "p").exit()).isZero();

        nothingIsLeftToDo();
    }

    @Test
    void destroy_without_refresh_is_refused_if_a_resource_is_unreachable() {
        here.type("apply", "-auto-approve");
        here.fleet.setReachable("thing.b", false);

        Left left = here.type("destroy", "-refresh=false", "-auto-approve");

        assertThat(left.exit()).isEqualTo(5);
        assertThat(here.fleet.objects()).hasSize(4);
    }

    @Test
    void expect_no_changes_exits_with_2_if_there_are_changes() {
        assertThat(here.type("plan", "-expect-no-changes").exit()).isEqualTo(2);
        Left apply = here.type("apply", "-expect-no-changes", "-auto-approve");
        assertThat(apply.exit()).isEqualTo(2);
        assertThat(apply.out()).contains("Nothing was changed.");
        assertThat(here.fleet.objects()).isEmpty();
        here.type("apply", "-auto-approve");

        assertThat(here.type("plan", "-expect-no-changes").exit()).isZero();
    }

    @Test
    void the_suggested_command_repeats_the_options_but_no_secret() {
        here.write("main.hcl", FOUR + """
                variable "open" { type = string }
                variable "key" {
                  type      = string
                  sensitive = true
                }
                """);

        Left left = here.type(
                "plan", "-target=thing.web[\"eu\"]", "-var=open=it's", "-var=key=CANARY", "-replace=thing.web[\"e*\"]");

        assertThat(left.out())
                .contains("skep -chdir=HERE apply '-target=thing.web[\"eu\"]' '-replace=thing.web[\"e*\"]' "
                        + "'-var=open=it'\\''s' -var=key=...\n")
                .doesNotContain("CANARY");
        assertThat(here.type("apply", "-exclude=thing.a", "-var=open=x", "-var=key=CANARY")
                        .err())
                .contains("apply -auto-approve -exclude=thing.a -var=open=x -var=key=...");
    }

    @Test
    void the_suggested_command_for_a_saved_plan_includes_the_variables_it_needs() {
        here.write("main.hcl", FOUR + "variable \"key\" {\n  type = string\n  sensitive = true\n}\n");

        assertThat(here.type("plan", "-var=key=CANARY", "-out=p").out()).contains("apply -var=key=... p\n");
    }
}
