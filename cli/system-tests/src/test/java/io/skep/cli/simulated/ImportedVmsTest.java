package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies the plan that takes over a running swarm whose VMs are in the state. */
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
        List<String> forgotten = List.of(succeed("state", "list").strip().split(" "));
        for (String address : forgotten) {
            if (address.matches("(host|engine|node|swarm|service)\\b.*")) {
                succeed("state", "rm", address);
            }
        }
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
