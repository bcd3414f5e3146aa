package io.skep.cli.scenarios.vms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies the plan that takes over a running swarm whose VMs are in the state. */
@Tag("long")
class ImportedVmsTest extends ProviderVmsFixture {

    private static final String HOST_IMPORTS = """
            import {
              for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"])
              to       = host.all[each.key]
              id       = "fake_vm.all[\\"${each.key}\\"]"
            }
            """;

    @BeforeEach
    void forgetAllButTheVms() throws IOException {
        String swarmId = world.swarms().iterator().next().id();
        forget("(host|engine|node|swarm|service)\\b.*");
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY + HOST_IMPORTS + """
                import {
                  for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"])
                  to       = engine.all[each.key]
                  id       = "any"
                }
                import {
                  for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"])
                  to       = node.all[each.key]
                  id       = each.key
                }
                import {
                  to = swarm
                  id = "%s"
                }
                import {
                  to = service.web
                  id = "web"
                }
                """.formatted(swarmId));
    }

    @Test
    void the_plan_only_imports() {
        assertThat(succeed("plan")).contains("17 to import, 0 to add, 0 to change, 0 to destroy");

        assertThat(apply()).doesNotContain("Drain");
        assertThat(changes).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_update_is_drained_with_or_without_a_block_that_imports_the_host(boolean hasBlock) throws IOException {
        edit(HOST_IMPORTS, hasBlock ? HOST_IMPORTS : "");
        edit("memory   = 1", "memory   = 2");

        assertThat(succeed("plan")).contains("only 2 of 3 managers are up").doesNotContain("no quorum");
        apply();

        assertEachInItsTurn(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_replacement_is_drained_with_or_without_a_block_that_imports_the_host(boolean hasBlock) throws IOException {
        edit(HOST_IMPORTS, hasBlock ? HOST_IMPORTS : "");
        edit("\"one\"", "\"two\"");

        assertThat(succeed("plan")).contains("5 machines and their disks").doesNotContain("no quorum");
        apply();

        assertEachInItsTurn(10);
    }

    @Test
    void a_killed_update_is_finished_by_the_same_command() throws IOException {
        edit("memory   = 1", "memory   = 2");

        applyUntilKilledAt("update echo");
        applyUntilKilledAt("update charlie");
        apply();

        assertEachInItsTurn(5);
    }

    @Test
    void a_killed_replacement_is_finished_by_the_same_command() throws IOException {
        edit("\"one\"", "\"two\"");

        applyUntilKilledAt("destroy delta");
        applyUntilFailureOf("create echo");
        applyUntilKilledAt("destroy bravo");
        apply();

        assertEachInItsTurn(10);
    }

    @Test
    void the_vm_of_a_node_whose_host_is_not_in_the_state_waits_for_an_import() throws IOException {
        apply();
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        forget("host.*echo.*");
        edit("memory   = 1", "memory   = 2");

        assertThat(refusal()).contains("Node would not be drained", "host.all[\"echo\"] is not in the state", "import");

        succeed("import", "host.all[\"echo\"]", "fake_vm.all[\"echo\"]");
        apply();
        assertEachInItsTurn(5);
    }

    @Test
    void a_wrong_id_is_the_only_error() throws IOException {
        edit("\"fake_vm.all[\\\"${each.key}\\\"]\"", "each.key");

        assertThat(refusal())
                .contains("the address of its machine, which is fake_vm.all[\"alpha\"]")
                .doesNotContain("there is no such", "as engine", "as node", "as swarm", "as service");
    }

    @Test
    void a_host_needs_its_vm_in_the_state() {
        succeed("state", "rm", "fake_vm.all[\"echo\"]");

        assertThat(refusal()).contains("its machine, fake_vm.all[\"echo\"], is not in the state");
    }
}
