package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the planning modes and the options that limit a plan to some resources. */
class PlanModesTest extends FakeFleetFixture {
    private static final String TOPOLOGY = """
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

    PlanModesTest() {
        super(TOPOLOGY);
    }

    @Test
    void a_wildcard_in_a_target_matches_any_text() {
        assertThat(cli.run("plan", "-target=thing.w*").out()).contains("Plan: 2 to add");
        assertThat(cli.run("plan", "-target=thing.web[\"e*\"]").out()).contains("Plan: 1 to add");
        assertThat(cli.run("plan", "-target=thing.web", "-target=thing.a").out())
                .contains("Plan: 3 to add");
        assertThat(cli.run("plan", "-target=thing.x*").exit()).isEqualTo(1);
    }

    @Test
    void exclude_omits_a_resource_and_its_dependents() {
        assertThat(cli.run("plan", "-exclude=thing.a").out()).contains("Plan: 2 to add");
        cli.run("apply", "-auto-approve", "-exclude=thing.web[\"*\"]");
        assertThat(cli.fleet.objects()).extracting(object -> object.address()).containsExactly("thing.a", "thing.b");

        cli.run("apply", "-auto-approve");

        assertNoChanges();
    }

    @Test
    void destroy_with_exclude_keeps_the_dependencies_of_the_excluded_resource() {
        cli.run("apply", "-auto-approve");

        cli.run("destroy", "-auto-approve", "-exclude=thing.b");

        assertThat(cli.fleet.objects()).extracting(object -> object.address()).containsExactly("thing.a", "thing.b");
    }

    @Test
    void target_and_exclude_are_mutually_exclusive() {
        Result result = cli.expect(1, "plan", "-target=thing.a", "-exclude=thing.b");
        assertThat(result.err()).contains("Incompatible -target and -exclude options");
    }

    @Test
    void replace_recreates_a_resource_and_its_dependents() {
        cli.run("apply", "-auto-approve");
        Map<String, String> before = idsByAddress();

        Result result = cli.run("plan", "-replace=thing.a", "-out=p");

        assertThat(result.out())
                .contains("# thing.a must be replaced\n  # (because it was requested with -replace)\n")
                .contains("Plan: 2 to add, 0 to change, 2 to destroy.");
        assertThat(cli.run("show", "-json", "p").out()).contains("\"action_reason\":\"replace_by_request\"");
        assertThat(cli.run("plan", "-replace=thing.a", "-json").out()).contains("\"reason\":\"requested\"");
        assertThat(cli.run("apply", "p").exit()).isZero();
        assertThat(idsByAddress().keySet()).isEqualTo(before.keySet());
        before.forEach((address, id) -> assertThat(id.equals(idsByAddress().get(address)))
                .as("%s keeps its ID", address)
                .isEqualTo(address.startsWith("thing.web")));
        assertNoChanges();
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
        cli.run("apply", "-auto-approve");
        cli.write(
                "main.hcl", TOPOLOGY.substring(0, TOPOLOGY.indexOf("thing \"web\"")) + block.replace(';', '\n') + "\n");

        List<String> deletions = cli.run("plan", "-json")
                .out()
                .lines()
                .filter(line -> line.contains("\"action\":\"delete\""))
                .toList();

        assertThat(deletions).isNotEmpty().allMatch(line -> line.contains("\"reason\":\"" + reason + "\""));
    }

    @Test
    void json_gives_a_lower_count_as_the_reason_for_a_deletion() {
        String template = "thing \"web\" {\n  count = %d\n  color = \"grey\"\n}\n";
        cli.write("main.hcl", template.formatted(11)).run("apply", "-auto-approve");

        Result scaledDown = cli.write("main.hcl", template.formatted(10)).run("plan", "-json");

        assertThat(scaledDown.out()).containsOnlyOnce("\"reason\":\"delete_because_count_index\"");
    }

    private Map<String, String> idsByAddress() {
        return cli.fleet.objects().stream()
                .collect(Collectors.toMap(object -> object.address(), object -> object.id()));
    }

    @Test
    void rejects_invalid_replace_and_refresh_only_options() {
        assertThat(cli.run("plan", "-replace=thing.x").err()).contains("Invalid -replace address");
        assertThat(cli.run("plan", "-replace=thing.b", "-target=thing.a").err())
                .contains("Resource to replace is not in the plan");
        assertThat(cli.run("plan", "-replace=thing.b", "-destroy").err()).contains("Incompatible -replace option");
        assertThat(cli.run("plan", "-refresh-only", "-destroy").err())
                .contains("-refresh-only and -destroy are mutually exclusive");
        assertThat(cli.run("plan", "-refresh-only", "-refresh=false").err()).contains("Incompatible refresh options");
    }

    @Test
    void refresh_only_updates_the_state_and_changes_no_resource() {
        cli.run("apply", "-auto-approve");
        cli.fleet.changeExternally("thing.a", "color", Values.text("green"));
        cli.fleet.deleteExternally("thing.web[\"eu\"]");
        int operationCount = cli.fleet.operations().size();

        Result plan = cli.expect(2, "plan", "-refresh-only", "-out=p", "-detailed-exitcode");
        assertThat(plan.out())
                .contains("# thing.a has changed", "~ color = \"red\" -> \"green\"")
                .contains("# thing.web[\"eu\"] has been deleted")
                .contains("This is a refresh-only plan, so no resources will change.");
        assertThat(cli.run("apply", "p").exit()).isZero();
        assertThat(cli.fleet.operations()).hasSize(operationCount);
        assertThat(cli.run("state", "list").out()).doesNotContain("eu");
        assertThat(cli.run("state", "show", "thing.a").out()).contains("green");
        assertThat(cli.run("plan", "-refresh-only", "-detailed-exitcode").exit())
                .isZero();
        Result next = cli.run("plan");
        assertThat(next.out()).contains("~ color = \"green\" -> \"red\"").doesNotContain("outside of skep");
        cli.run("apply", "-auto-approve");
        assertNoChanges();
    }

    @Test
    void refresh_only_keeps_an_unreachable_resource_in_the_state() {
        cli.run("apply", "-auto-approve");
        cli.fleet.setReachable("thing.a", false);

        cli.run("apply", "-refresh-only", "-auto-approve");

        assertThat(cli.run("state", "list").out()).contains("thing.a");
    }

    @Test
    void a_plan_without_refresh_is_refused_if_the_resource_has_drifted() {
        cli.run("apply", "-auto-approve");
        cli.write("main.hcl", TOPOLOGY.replace("red", "pink"));
        cli.fleet.changeExternally("thing.a", "color", Values.text("green"));

        assertThat(cli.run("plan", "-refresh=false", "-out=p").out()).contains("\"red\" -> \"pink\"");
        Result result = cli.expect(5, "apply", "p");
        assertThat(result.err()).contains("thing.a");
        assertThat(cli.run("apply", "-refresh=false", "-auto-approve").exit()).isEqualTo(5);
    }

    @Test
    void a_plan_without_refresh_is_applied_if_the_state_is_accurate() {
        cli.run("apply", "-auto-approve");
        cli.write("main.hcl", TOPOLOGY.replace("red", "pink"));
        cli.run("plan", "-refresh=false", "-out=p");

        assertThat(cli.run("apply", "p").exit()).isZero();

        assertNoChanges();
    }

    @Test
    void destroy_without_refresh_is_refused_if_a_resource_is_unreachable() {
        cli.run("apply", "-auto-approve");
        cli.fleet.setReachable("thing.b", false);

        cli.expect(5, "destroy", "-refresh=false", "-auto-approve");
        assertThat(cli.fleet.objects()).hasSize(4);
    }

    @Test
    void expect_no_changes_exits_with_2_if_there_are_changes() {
        assertThat(cli.run("plan", "-expect-no-changes").exit()).isEqualTo(2);
        Result apply = cli.expect(2, "apply", "-expect-no-changes", "-auto-approve");
        assertThat(apply.out()).contains("Nothing was changed.");
        assertThat(cli.fleet.objects()).isEmpty();
        cli.run("apply", "-auto-approve");

        assertThat(cli.run("plan", "-expect-no-changes").exit()).isZero();
    }

    @Test
    void the_suggested_command_repeats_the_options_but_no_secret() {
        cli.write("main.hcl", TOPOLOGY + """
                variable "open" { type = string }
                variable "key" {
                  type      = string
                  sensitive = true
                }
                """);

        Result result = cli.run(
                "plan", "-target=thing.web[\"eu\"]", "-var=open=it's", "-var=key=CANARY", "-replace=thing.web[\"e*\"]");

        assertThat(result.out())
                .contains("skep -chdir=HERE apply '-target=thing.web[\"eu\"]' '-replace=thing.web[\"e*\"]' "
                        + "'-var=open=it'\\''s' -var=key=...\n")
                .doesNotContain("CANARY");
        assertThat(cli.run("apply", "-exclude=thing.a", "-var=open=x", "-var=key=CANARY")
                        .err())
                .contains("apply -auto-approve -exclude=thing.a -var=open=x -var=key=...");
    }

    @Test
    void the_suggested_command_for_a_saved_plan_includes_the_variables_it_needs() {
        cli.write("main.hcl", TOPOLOGY + "variable \"key\" {\n  type = string\n  sensitive = true\n}\n");

        assertThat(cli.run("plan", "-var=key=CANARY", "-out=p").out()).contains("apply -var=key=... p\n");
    }
}
