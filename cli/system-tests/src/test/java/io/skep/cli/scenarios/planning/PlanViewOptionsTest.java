package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import org.junit.jupiter.api.Test;

/** Tests the compact plan views: {@code -concise}, {@code -tree} and {@code -summary}. */
class PlanViewOptionsTest extends FakeFleetFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    PlanViewOptionsTest() {
        super(TOPOLOGY);
    }

    @Test
    void a_concise_plan_has_a_line_for_each_change() {
        assertThat(cli.run("plan", "-concise").out())
                .contains("  + thing.a\n  + thing.b\n")
                .contains("Plan: 2 to add")
                .doesNotContain("color");
        cli.run("apply", "-auto-approve");
        cli.write(
                "main.hcl",
                TOPOLOGY.replace("blue", "green").replace("thing \"a\" { color = \"red\" }", "thing \"a\" {}"));

        assertThat(cli.run("plan", "-concise").out()).contains("  ~ thing.b  (color)\n");
    }

    @Test
    void a_tree_shows_dependencies() {
        assertThat(cli.run("plan", "-tree").out()).contains("+ thing.a\n└─ + thing.b\n");
    }

    @Test
    void a_summary_counts_by_kind_and_names_what_is_destroyed() {
        assertThat(cli.run("plan", "-summary").out())
                .contains("Others               2 to add, 0 to change, 0 to destroy\n")
                .doesNotContain("thing.a");
        cli.run("apply", "-auto-approve");
        cli.write("main.hcl", "skep { name = \"shop\" }\nthing \"a\" { color = \"red\" }\n");

        assertThat(cli.run("plan", "-summary").out()).contains("To destroy\n\n  - thing.b");
    }

    @Test
    void a_saved_plan_is_shown_in_every_view() {
        cli.run("plan", "-out=saved");

        assertThat(cli.run("show", "-tree", "saved").out()).contains("└─ + thing.b");
        assertThat(cli.run("show", "-concise", "saved").out()).contains("  + thing.b\n");
    }

    @Test
    void two_views_at_once_are_refused() {
        Result result = cli.expect(1, "plan", "-tree", "-summary");
        assertThat(result.err()).contains("--tree").contains("--summary");
    }
}
