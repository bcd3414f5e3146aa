package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import io.skep.plans.fake.FakeFleet;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import org.junit.jupiter.api.Test;

/** Tests moving, forgetting and importing existing resources without changing them. */
class RefactoringTest extends FakeFleetFixture {

    @Test
    void a_moved_resource_is_not_changed() {
        applyTopology("thing \"a\" { name = \"one\" }\nthing \"b\" { from = thing.a.id }\n");
        int operationCount = cli.fleet.operations().size();
        cli.write("main.hcl", """
                thing "c" { name = "one" }
                thing "b" { from = thing.c.id }
                moved {
                  from = thing.x
                  to = thing.c
                }
                moved {
                  from = thing.a
                  to = thing.x
                }
                """);

        Result plan = cli.expect(2, "plan", "-out=p", "-detailed-exitcode");
        assertThat(plan.out())
                .contains("# thing.a has moved to thing.c\n")
                .contains("Plan: 0 to add, 0 to change, 0 to destroy.");
        assertThat(cli.run("show", "-json", "p").out()).contains("\"previous_address\":\"thing.a\"");
        assertThat(cli.run("plan", "-json").out())
                .contains("\"previous_resource\":{\"addr\":\"thing.a\"")
                .contains("\"action\":\"move\"");
        assertThat(cli.run("apply", "p").exit()).isZero();
        assertThat(cli.fleet.operations()).hasSize(operationCount);
        assertThat(cli.run("state", "list").out()).isEqualTo("thing.b\nthing.c\n");
        assertNoChanges();
    }

    @Test
    void count_indexes_can_be_moved_to_for_each_keys() {
        applyTopology("thing \"a\" {\n  count = 2\n  name = \"n${count.index}\"\n}\n");

        Result result = applyTopology("""
                thing "a" {
                  for_each = toset(["0", "1"])
                  name = "n${each.key}"
                }
                moved {
                  from = thing.a[0]
                  to = thing.a["0"]
                }
                moved {
                  from = thing.a[1]
                  to = thing.a["1"]
                }
                """);

        assertThat(result.out()).contains("0 added, 0 changed, 0 destroyed");
        assertNoChanges();
    }

    @Test
    void a_block_moves_with_all_its_instances_and_can_change_in_the_same_plan() {
        applyTopology("thing \"a\" {\n  for_each = toset([\"x\", \"y\"])\n  name = each.key\n}\n");

        cli.write("main.hcl", """
                thing "b" {
                  for_each = toset(["x", "y"])
                  name = each.key
                  color = "red"
                }
                moved {
                  from = thing.a
                  to = thing.b
                }
                """);

        assertThat(cli.run("plan").out())
                .contains("(moved from thing.a[\"x\"])")
                .contains("2 to change");
        cli.run("apply", "-auto-approve");
        assertNoChanges();
    }

    @Test
    void conflicting_moves_are_errors() {
        applyTopology("thing \"a\" { name = \"one\" }\nthing \"b\" { name = \"two\" }\n");
        String move = "moved {\n  from = thing.%s\n  to = thing.%s\n}\n";

        assertThat(applyTopology("thing \"b\" { name = \"two\" }\n" + move.formatted("a", "b"))
                        .err())
                .contains("Move destination already exists");
        assertThat(applyTopology("thing \"a\" { name = \"one\" }\n" + move.formatted("a", "c"))
                        .err())
                .contains("Moved resource is still declared");
        assertThat(applyTopology(move.formatted("a", "c") + move.formatted("a", "d"))
                        .err())
                .contains("Ambiguous moved blocks");
        assertThat(applyTopology(move.formatted("a", "c") + move.formatted("b", "c"))
                        .err())
                .contains("Ambiguous moved blocks");
        assertThat(applyTopology(move.formatted("a", "c") + move.formatted("c", "a"))
                        .err())
                .contains("Cycle in moved blocks");
        assertThat(applyTopology(move.formatted("a", "a")).err()).contains("to itself");
        assertThat(cli.fleet.objects()).hasSize(2);
    }

    @Test
    void a_resource_named_after_its_address_cannot_be_moved() {
        applyTopology("thing \"a\" {}\n");

        Result result = applyTopology("thing \"b\" {}\nmoved {\n  from = thing.a\n  to = thing.b\n}\n");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("the fleet calls it\nby its address");
    }

    @Test
    void removed_with_destroy_false_forgets_a_resource_without_destroying_it() {
        applyTopology("thing \"a\" {}\nthing \"b\" {}\n");
        cli.write("main.hcl", "thing \"b\" {}\nremoved {\n  from = thing.a\n  lifecycle { destroy = false }\n}\n");

        assertThat(cli.run("plan").out())
                .contains("# thing.a will be removed from the state, but will not be destroyed")
                .contains("1 to forget");
        cli.run("apply", "-auto-approve");

        assertThat(cli.fleet.objects()).hasSize(2);
        assertThat(cli.run("state", "list").out()).isEqualTo("thing.b\n");
        assertNoChanges();
        assertThat(applyTopology("thing \"b\" {}\nremoved {\n  from = thing.b\n}\n")
                        .err())
                .contains("Removed resource is still declared");
    }

    @Test
    void an_existing_resource_is_imported_and_then_updated() {
        cli.fleet.find("k1", "thing.a", Entries.NONE.with("color", Values.text("red")));
        cli.fleet.find("k2", "thing.b", Entries.NONE.with("color", Values.text("red")));
        cli.write("main.hcl", """
                thing "a" { color = "red" }
                thing "b" { color = "blue" }
                import {
                  to = thing.a
                  id = "k1"
                }
                import {
                  to = thing.b
                  id = "k2"
                }
                """);

        Result plan = cli.run("plan", "-out=p");

        assertThat(plan.out())
                .contains("# thing.a will be imported\n  # (imported from \"k1\")")
                .contains("# thing.b will be updated in place\n  # (imported from \"k2\")")
                .contains("Plan: 2 to import, 0 to add, 1 to change, 0 to destroy.");
        assertThat(cli.run("show", "-json", "p").out()).contains("\"importing\":{\"id\":\"k1\"}");
        assertThat(cli.run("apply", "p").out()).contains("2 imported, 0 added, 1 changed, 0 destroyed");
        assertThat(cli.fleet.operations()).containsExactly("dress thing.b");
        assertNoChanges();
        assertThat(cli.run("destroy", "-auto-approve").exit()).isZero();
        assertThat(cli.fleet.objects()).isEmpty();
    }

    @Test
    void import_supports_for_each() {
        cli.fleet.find("k1", "thing.a[\"x\"]", Entries.NONE);
        cli.fleet.find("k2", "thing.a[\"y\"]", Entries.NONE);

        Result result = applyTopology("""
                locals { ids = { x = "k1", y = "k2" } }
                thing "a" {
                  for_each = local.ids
                }
                import {
                  for_each = local.ids
                  to = thing.a[each.key]
                  id = each.value
                }
                """);

        assertThat(result.out()).contains("2 imported, 0 added");
        assertNoChanges();
    }

    @Test
    void a_missing_foreign_or_undeclared_resource_cannot_be_imported() {
        cli.fleet.addForeign("thing.a", Entries.NONE);
        String topology = "thing \"a\" {}\nimport {\n  to = thing.a\n  id = \"foreign\"\n}\n";

        Result foreign = applyTopology(topology);
        assertThat(foreign.exit()).isEqualTo(1);
        assertThat(foreign.err()).contains("Cannot import resource", "it belongs to somebody");
        assertThat(applyTopology(topology.replace("thing \"a\"", "thing \"b\"").replace("thing.a", "thing.b"))
                        .err())
                .contains("there is no such thing");
        assertThat(applyTopology(topology.replace("thing.a", "thing.c")).err())
                .contains("Import target is not declared");
    }

    @Test
    void the_import_command_adds_a_resource_to_the_state_without_changing_it() {
        cli.fleet.find("k1", "thing.a", Entries.NONE.with("color", Values.text("green")));
        cli.write("main.hcl", "thing \"a\" { color = \"red\" }\nthing \"b\" {}\n");

        Result result = cli.expect(0, "import", "thing.a", "k1");
        assertThat(result.out()).contains("1 imported");
        assertThat(cli.fleet.operations()).isEmpty();
        assertThat(cli.fleet.objects().getFirst().owner()).isEqualTo(FakeFleet.NO_OWNER);
        assertThat(cli.run("plan").out())
                .contains("~ color = \"green\" -> \"red\"")
                .contains("1 to add");
        assertThat(cli.run("import", "thing.a", "k1").err()).contains("already");
        assertThat(cli.run("import", "thing.x", "k1").exit()).isEqualTo(1);
        cli.run("apply", "-auto-approve");
        assertNoChanges();
    }
}
