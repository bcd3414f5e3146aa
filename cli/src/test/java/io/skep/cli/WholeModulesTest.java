package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a module address selects all resources in the module: in options, in {@code moved} and {@code removed}
 * blocks, and in {@code skep state} commands.
 */
class WholeModulesTest {
    private Playground here;

    @BeforeEach
    void writeModuleWithTwoResources(@TempDir Path directory) throws IOException {
        here = new Playground(directory);
        Files.createDirectories(directory.resolve("pair"));
        here.write("pair/main.hcl", """
                variable "name" {}
                thing "a" { name = "${var.name}-a" }
                thing "b" {
                  name = "${var.name}-b"
                  from = thing.a.id
                }
                """);
    }

    private static String single(String label, String name) {
        return "module \"%s\" {\n  source = \"./pair\"\n  name = \"%s\"\n}\n".formatted(label, name);
    }

    private static String counted(String label, int count) {
        return "module \"%s\" {\n  source = \"./pair\"\n  count = %d\n  name = \"n${count.index}\"\n}\n"
                .formatted(label, count);
    }

    private static String moved(String from, String to) {
        return "moved {\n  from = %s\n  to = %s\n}\n".formatted(from, to);
    }

    private Left applied(String topology) {
        here.write("main.hcl", topology);
        return here.type("apply", "-auto-approve");
    }

    private List<String> recorded(String address) {
        return here.type("state", "list", address).out().lines().toList();
    }

    private void touchesNothing(String topology) {
        int acts = here.fleet.operations().size();
        Left left = applied(topology);
        assertThat(left.exit()).as(left.err()).isZero();
        assertThat(here.fleet.operations()).hasSize(acts);
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void options_match_a_module_or_an_instance_but_not_a_name_prefix() {
        here.write("main.hcl", counted("x", 2) + single("xy", "other"));

        assertThat(here.type("plan", "-target=module.x").out())
                .contains("4 to add")
                .doesNotContain("module.xy");
        assertThat(here.type("plan", "-target=module.x[1]").out()).contains("2 to add", "module.x[1].thing.b");
        assertThat(here.type("plan", "-exclude=module.x").out()).contains("2 to add", "module.xy.thing.b");
        assertThat(here.type("plan", "-target=module.z").err()).contains("Invalid -target address");
        assertThat(here.type("plan", "-target=module").err()).contains("Invalid -target address");
        assertThat(here.type("plan", "-replace=module.x").err()).contains("Cannot replace a module");
    }

    @Test
    void an_empty_address_matches_nothing() {
        applied("thing \"top\" {}");

        assertThat(here.type("state", "rm", "").exit()).isEqualTo(1);
        assertThat(recorded("thing")).containsExactly("thing.top");
    }

    @Test
    void the_instances_of_a_renamed_module_keep_their_keys() {
        applied(counted("x", 2));

        touchesNothing(counted("y", 2) + moved("module.x", "module.y"));

        assertThat(recorded("module.y[1]")).containsExactly("module.y[1].thing.a", "module.y[1].thing.b");
        assertThat(recorded("module.y")).hasSize(4);
    }

    @Test
    void a_module_can_be_moved_to_an_instance_and_back() {
        applied(single("x", "n0"));

        touchesNothing(counted("x", 1) + moved("module.x", "module.x[0]"));
        assertThat(recorded("module.x")).containsExactly("module.x[0].thing.a", "module.x[0].thing.b");

        touchesNothing(single("y", "n0") + moved("module.x[0]", "module.y"));
        assertThat(recorded("thing")).containsExactly("module.y.thing.a", "module.y.thing.b");
    }

    @Test
    void a_move_into_another_module_chains_with_that_modules_own_move() throws IOException {
        applied(single("x", "n0"));
        Files.createDirectories(here.file("outer"));
        here.write("outer/main.hcl", single("new", "n0").replace("./", "../") + moved("module.old", "module.new"));

        touchesNothing("module \"outer\" { source = \"./outer\" }\n" + moved("module.x", "module.outer.module.old"));

        assertThat(recorded("module.outer.module.new")).hasSize(2);
    }

    @Test
    void a_removed_block_forgets_a_whole_module() {
        applied(counted("x", 2) + single("xy", "other"));
        String removed = "removed {\n  from = module.x\n  lifecycle { destroy = false }\n}\n";
        assertThat(applied(counted("x", 2) + removed).err()).contains("Removed resource is still declared");

        touchesNothing(single("xy", "other") + removed);

        assertThat(recorded("thing")).containsExactly("module.xy.thing.a", "module.xy.thing.b");
    }

    @Test
    void destroy_false_without_keys_covers_all_instances_and_overrides_other_removed_blocks() throws IOException {
        Files.createDirectories(here.file("outer"));
        here.write(
                "outer/main.hcl",
                "variable \"name\" {}\n" + single("inner", "${var.name}").replace("./", "../"));
        applied(counted("x", 2).replace("./pair", "./outer") + counted("y", 2).replace("\"n$", "\"m$"));
        String keep = "removed {\n  from = %s\n  lifecycle { destroy = false }\n}\n";

        Left left = applied("removed { from = module.y }\n" + keep.formatted("module.x.module.inner")
                + keep.formatted("module.y.thing.a"));

        assertThat(left.exit()).as(left.err()).isZero();
        assertThat(here.fleet.objects()).hasSize(6);
        assertThat(here.fleet.objects().toString()).doesNotContain("m0-b", "m1-b");
    }

    @Test
    void state_mv_cannot_move_several_module_instances_to_one() {
        applied(counted("x", 2));

        assertThat(here.type("state", "mv", "module.x", "module.y[0]").err()).contains("Cannot move all instances of module.x to the single instance module.y[0]");
        assertThat(recorded("module.x")).hasSize(4);
    }

    @Test
    void invalid_module_moves_are_refused() {
        applied(single("x", "n0"));

        assertThat(applied(single("x", "n0") + moved("module.x", "module.y")).err())
                .contains("Moved resource is still declared");
        assertThat(applied(moved("module.x", "thing.a")).err()).contains("can be moved only to another module");
        assertThat(applied(moved("module.x", "module.x.module.y")).err()).contains("into itself");
        assertThat(applied(moved("module.x", "module.y.module.a") + moved("module.y", "module.x.module.b"))
                        .err())
                .contains("Cycle in moved blocks");
    }
}
