package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import io.skep.plans.fake.FakeFleet;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests moving, forgetting and importing existing resources without changing them. */
class RefactoringTest {
    private Playground here;

    @BeforeEach
    void directory(@TempDir Path directory) {
        here = new Playground(directory);
    }

    private Left applied(String topology) {
        here.write("main.hcl", topology);
        return here.type("apply", "-auto-approve");
    }

    private void nothingIsLeftToDo() {
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void a_moved_resource_is_not_changed() {
        applied("thing \"a\" { name = \"one\" }\nthing \"b\" { from = thing.a.id }\n");
        int acts = here.fleet.operations().size();
        here.write("main.hcl", """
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

        Left plan = here.type("plan", "-out=p", "-detailed-exitcode");

        assertThat(plan.exit()).isEqualTo(2);
        assertThat(plan.out())
                .contains("# thing.a has moved to thing.c\n")
                .contains("Plan: 0 to add, 0 to change, 0 to destroy.");
        assertThat(here.type("show", "-json", "p").out()).contains("\"previous_address\":\"thing.a\"");
        assertThat(here.type("plan", "-json").out())
                .contains("\"previous_resource\":{\"addr\":\"thing.a\"")
                .contains("\"action\":\"move\"");
        assertThat(here.type("apply", "p").exit()).isZero();
        assertThat(here.fleet.operations()).hasSize(acts);
        assertThat(here.type("state", "list").out()).isEqualTo("thing.b\nthing.c\n");
        nothingIsLeftToDo();
    }

    @Test
    void count_indexes_can_be_moved_to_for_each_keys() {
        applied("thing \"a\" {\n  count = 2\n  name = \"n${count.index}\"\n}\n");

        Left left = applied("""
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

        assertThat(left.out()).contains("0 added, 0 changed, 0 destroyed");
        nothingIsLeftToDo();
    }

    @Test
    void a_block_moves_with_all_its_instances_and_can_change_in_the_same_plan() {
        applied("thing \"a\" {\n  for_each = toset([\"x\", \"y\"])\n  name = each.key\n}\n");

        here.write("main.hcl", """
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

        assertThat(here.type("plan").out())
                .contains("(moved from thing.a[\"x\"])")
                .contains("2 to change");
        here.type("apply", "-auto-approve");
        nothingIsLeftToDo();
    }

    @Test
    void conflicting_moves_are_errors() {
        applied("thing \"a\" { name = \"one\" }\nthing \"b\" { name = \"two\" }\n");
        String move = "moved {\n  from = thing.%s\n  to = thing.%s\n}\n";

        assertThat(applied("thing \"b\" { name = \"two\" }\n" + move.formatted("a", "b"))
                        .err())
                .contains("Move destination already exists");
        assertThat(applied("thing \"a\" { name = \"one\" }\n" + move.formatted("a", "c"))
                        .err())
                .contains("Moved resource is still declared");
        assertThat(applied(move.formatted("a", "c") + move.formatted("a", "d")).err())
                .contains("Ambiguous moved blocks");
        assertThat(applied(move.formatted("a", "c") + move.formatted("b", "c")).err())
                .contains("Ambiguous moved blocks");
        assertThat(applied(move.formatted("a", "c") + move.formatted("c", "a")).err())
                .contains("Cycle in moved blocks");
        assertThat(applied(move.formatted("a", "a")).err()).contains("to itself");
        assertThat(here.fleet.objects()).hasSize(2);
    }

    @Test
    void a_resource_named_after_its_address_cannot_be_moved() {
        applied("thing \"a\" {}\n");

        Left left = applied("thing \"b\" {}\nmoved {\n  from = thing.a\n  to = thing.b\n}\n");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err()).contains("the fleet calls it\nby its address");
    }

    @Test
    void removed_with_destroy_false_forgets_a_resource_without_destroying_it() {
        applied("thing \"a\" {}\nthing \"b\" {}\n");
        here.write("main.hcl", "thing \"b\" {}\nremoved {\n  from = thing.a\n  lifecycle { destroy = false }\n}\n");

        assertThat(here.type("plan").out())
                .contains("# thing.a will be removed from the state, but will not be destroyed")
                .contains("1 to forget");
        here.type("apply", "-auto-approve");

        assertThat(here.fleet.objects()).hasSize(2);
        assertThat(here.type("state", "list").out()).isEqualTo("thing.b\n");
        nothingIsLeftToDo();
        assertThat(applied("thing \"b\" {}\nremoved {\n  from = thing.b\n}\n").err())
                .contains("Removed resource is still declared");
    }

    @Test
    void an_existing_resource_is_imported_and_then_updated() {
        here.fleet.find("k1", "thing.a", Entries.NONE.with("color", Values.text("red")));
        here.fleet.find("k2", "thing.b", Entries.NONE.with("color", Values.text("red")));
        here.write("main.hcl", """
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

        Left plan = here.type("plan", "-out=p");

        assertThat(plan.out())
                .contains("# thing.a will be imported\n  # (imported from \"k1\")")
                .contains("# thing.b will be updated in place\n  # (imported from \"k2\")")
                .contains("Plan: 2 to import, 0 to add, 1 to change, 0 to destroy.");
        assertThat(here.type("show", "-json", "p").out()).contains("\"importing\":{\"id\":\"k1\"}");
        assertThat(here.type("apply", "p").out()).contains("2 imported, 0 added, 1 changed, 0 destroyed");
        assertThat(here.fleet.operations()).containsExactly("dress thing.b");
        nothingIsLeftToDo();
        assertThat(here.type("destroy", "-auto-approve").exit()).isZero();
        assertThat(here.fleet.objects()).isEmpty();
    }

    @Test
    void import_supports_for_each() {
        here.fleet.find("k1", "thing.a[\"x\"]", Entries.NONE);
        here.fleet.find("k2", "thing.a[\"y\"]", Entries.NONE);

        Left left = applied("""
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

        assertThat(left.out()).contains("2 imported, 0 added");
        nothingIsLeftToDo();
    }

    @Test
    void a_missing_foreign_or_undeclared_resource_cannot_be_imported() {
        here.fleet.addForeign("thing.a", Entries.NONE);
        String topology = "thing \"a\" {}\nimport {\n  to = thing.a\n  id = \"foreign\"\n}\n";

        Left foreign = applied(topology);
        assertThat(foreign.exit()).isEqualTo(1);
        assertThat(foreign.err()).contains("Cannot import resource", "it belongs to somebody");
        assertThat(applied(topology.replace("thing \"a\"", "thing \"b\"").replace("thing.a", "thing.b"))
                        .err())
                .contains("there is no such thing");
        assertThat(applied(topology.replace("thing.a", "thing.c")).err()).contains("Import target is not declared");
    }

    @Test
    void the_import_command_adds_a_resource_to_the_state_without_changing_it() {
        here.fleet.find("k1", "thing.a", Entries.NONE.with("color", Values.text("green")));
        here.write("main.hcl", "thing \"a\" { color = \"red\" }\nthing \"b\" {}\n");

        Left left = here.type("import", "thing.a", "k1");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).contains("1 imported");
        assertThat(here.fleet.operations()).isEmpty();
        assertThat(here.fleet.objects().getFirst().owner()).isEqualTo(FakeFleet.NO_OWNER);
        assertThat(here.type("plan").out())
                .contains("~ color = \"green\" -> \"red\"")
                .contains("1 to add");
        assertThat(here.type("import", "thing.a", "k1").err()).contains("already");
        assertThat(here.type("import", "thing.x", "k1").exit()).isEqualTo(1);
        here.type("apply", "-auto-approve");
        nothingIsLeftToDo();
    }
}
