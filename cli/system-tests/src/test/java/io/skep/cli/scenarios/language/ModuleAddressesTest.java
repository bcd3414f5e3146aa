package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that a module address selects all resources in the module: in options, in {@code moved} and {@code removed}
 * blocks, and in {@code skep state} commands.
 */
class ModuleAddressesTest extends FakeFleetFixture {

    @BeforeEach
    void writeModuleWithTwoResources() throws IOException {
        Files.createDirectories(directory.resolve("pair"));
        cli.write("pair/main.hcl", """
                variable "name" {}
                thing "a" { name = "${var.name}-a" }
                thing "b" {
                  name = "${var.name}-b"
                  from = thing.a.id
                }
                """);
    }

    private static String moduleBlock(String label, String name) {
        return "module \"%s\" {\n  source = \"./pair\"\n  name = \"%s\"\n}\n".formatted(label, name);
    }

    private static String countedModuleBlock(String label, int count) {
        return "module \"%s\" {\n  source = \"./pair\"\n  count = %d\n  name = \"n${count.index}\"\n}\n"
                .formatted(label, count);
    }

    private static String movedBlock(String from, String to) {
        return "moved {\n  from = %s\n  to = %s\n}\n".formatted(from, to);
    }

    private List<String> listState(String address) {
        return cli.run("state", "list", address).out().lines().toList();
    }

    private void assertAppliesWithoutOperations(String topology) {
        int operationCount = cli.fleet.operations().size();
        Result result = applyTopology(topology);
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(cli.fleet.operations()).hasSize(operationCount);
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void options_match_a_module_or_an_instance_but_not_a_name_prefix() {
        cli.write("main.hcl", countedModuleBlock("x", 2) + moduleBlock("xy", "other"));

        assertThat(cli.run("plan", "-target=module.x").out())
                .contains("4 to add")
                .doesNotContain("# module.xy");
        assertThat(cli.run("plan", "-target=module.x[1]").out()).contains("2 to add", "# module.x[1].thing.b");
        assertThat(cli.run("plan", "-exclude=module.x").out()).contains("2 to add", "# module.xy.thing.b");
        assertThat(cli.run("plan", "-target=module.z").err()).contains("Invalid -target address");
        assertThat(cli.run("plan", "-target=module").err()).contains("Invalid -target address");
        assertThat(cli.run("plan", "-replace=module.x").err()).contains("Cannot replace a module");
    }

    @Test
    void an_empty_address_matches_nothing() {
        applyTopology("thing \"top\" {}");

        assertThat(cli.run("state", "rm", "").exit()).isEqualTo(1);
        assertThat(listState("thing")).containsExactly("thing.top");
    }

    @Test
    void the_instances_of_a_renamed_module_keep_their_keys() {
        applyTopology(countedModuleBlock("x", 2));

        assertAppliesWithoutOperations(countedModuleBlock("y", 2) + movedBlock("module.x", "module.y"));

        assertThat(listState("module.y[1]")).containsExactly("module.y[1].thing.a", "module.y[1].thing.b");
        assertThat(listState("module.y")).hasSize(4);
    }

    @Test
    void a_module_can_be_moved_to_an_instance_and_back() {
        applyTopology(moduleBlock("x", "n0"));

        assertAppliesWithoutOperations(countedModuleBlock("x", 1) + movedBlock("module.x", "module.x[0]"));
        assertThat(listState("module.x")).containsExactly("module.x[0].thing.a", "module.x[0].thing.b");

        assertAppliesWithoutOperations(moduleBlock("y", "n0") + movedBlock("module.x[0]", "module.y"));
        assertThat(listState("thing")).containsExactly("module.y.thing.a", "module.y.thing.b");
    }

    @Test
    void a_move_into_another_module_chains_with_that_modules_own_move() throws IOException {
        applyTopology(moduleBlock("x", "n0"));
        Files.createDirectories(cli.file("outer"));
        cli.write(
                "outer/main.hcl",
                moduleBlock("new", "n0").replace("./", "../") + movedBlock("module.old", "module.new"));

        assertAppliesWithoutOperations(
                "module \"outer\" { source = \"./outer\" }\n" + movedBlock("module.x", "module.outer.module.old"));

        assertThat(listState("module.outer.module.new")).hasSize(2);
    }

    @Test
    void a_removed_block_forgets_a_whole_module() {
        applyTopology(countedModuleBlock("x", 2) + moduleBlock("xy", "other"));
        String removed = "removed {\n  from = module.x\n  lifecycle { destroy = false }\n}\n";
        assertThat(applyTopology(countedModuleBlock("x", 2) + removed).err())
                .contains("Removed resource is still declared");

        assertAppliesWithoutOperations(moduleBlock("xy", "other") + removed);

        assertThat(listState("thing")).containsExactly("module.xy.thing.a", "module.xy.thing.b");
    }

    @Test
    void destroy_false_without_keys_covers_all_instances_and_overrides_other_removed_blocks() throws IOException {
        Files.createDirectories(cli.file("outer"));
        cli.write(
                "outer/main.hcl",
                "variable \"name\" {}\n" + moduleBlock("inner", "${var.name}").replace("./", "../"));
        applyTopology(countedModuleBlock("x", 2).replace("./pair", "./outer")
                + countedModuleBlock("y", 2).replace("\"n$", "\"m$"));
        String forgetTemplate = "removed {\n  from = %s\n  lifecycle { destroy = false }\n}\n";

        Result result = applyTopology("removed { from = module.y }\n"
                + forgetTemplate.formatted("module.x.module.inner") + forgetTemplate.formatted("module.y.thing.a"));

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(cli.fleet.objects()).hasSize(6);
        assertThat(cli.fleet.objects().toString()).doesNotContain("m0-b", "m1-b");
    }

    @Test
    void state_mv_cannot_move_several_module_instances_to_one() {
        applyTopology(countedModuleBlock("x", 2));

        assertThat(cli.run("state", "mv", "module.x", "module.y[0]").err())
                .contains("Cannot move all instances of module.x to the single instance module.y[0]");
        assertThat(listState("module.x")).hasSize(4);
    }

    @Test
    void invalid_module_moves_are_refused() {
        applyTopology(moduleBlock("x", "n0"));

        assertThat(applyTopology(moduleBlock("x", "n0") + movedBlock("module.x", "module.y"))
                        .err())
                .contains("Moved resource is still declared");
        assertThat(applyTopology(movedBlock("module.x", "thing.a")).err())
                .contains("can be moved only to another module");
        assertThat(applyTopology(movedBlock("module.x", "module.x.module.y")).err())
                .contains("into itself");
        assertThat(applyTopology(movedBlock("module.x", "module.y.module.a")
                                + movedBlock("module.y", "module.x.module.b"))
                        .err())
                .contains("Cycle in moved blocks");
    }
}
