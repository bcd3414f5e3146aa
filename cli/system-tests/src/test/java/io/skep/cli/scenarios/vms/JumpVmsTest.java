package io.skep.cli.scenarios.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.testing.ExpectedWarnings;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that the VM of a jump host changes alone, and never while a node behind it has its turn. */
@Tag("long")
class JumpVmsTest extends ProviderVmsFixture {

    private static final String JUMP = "jump { host = host.gate }";

    @Override
    public void editFirstTopology() throws IOException {
        edit("live_attributes", JUMP + "\nlive_attributes");
        edit("service \"web\"", """
                resource "fake_vm" "gate" {
                  name     = "gate"
                  image    = fake_image.base.id
                  memory   = 1
                }
                host "gate" {
                  driver "provider" {
                    resource = fake_vm.gate
                    address  = fake_vm.gate.ip
                    host_key = fake_vm.gate.host_key
                  }
                  # no engine
                }
                service "web\"""");
    }

    private void assertGateWentAlone(String... own) {
        assertThat(changes.subList(0, own.length)).containsExactly(own);
        changes.removeAll(List.of(own));
        assertEachInItsTurn(5 * own.length);
        changes.clear();
    }

    @Test
    void it_is_replaced_and_restarted_before_the_nodes() throws IOException {
        edit("\"one\"", "\"two\"");
        succeed("apply", "-auto-approve");
        assertGateWentAlone("destroy gate without []", "create gate without []");

        edit("memory   = 1", "memory   = 2");
        apply();
        assertGateWentAlone("update gate without []");
    }

    @Test
    void as_a_manager_it_has_the_first_turn() throws IOException {
        edit("# no engine", "engine {}\nswarm { role = \"manager\" }");
        apply();
        edit("\"one\"", "\"two\"");

        apply();

        assertGateWentAlone("destroy gate without []", "create gate without []");
        assertThat(active()).contains("gate");
    }

    @Test
    void no_vm_behind_it_is_replaced_while_it_is_missing() throws IOException {
        edit("\"one\"", "\"two\"");
        applyUntilFailureOf("create gate");
        changes.clear();

        assertThat(refusal()).contains("Jump host is missing", "-target=host.gate");
        succeed("apply", "-auto-approve", "-target=host.gate");
        assertThat(changes).containsExactly("create gate without []");
        changes.clear();
        apply();

        assertEachInItsTurn(10);
    }

    @Test
    void nor_is_a_worker_while_the_managers_answer_without_it() throws IOException {
        edit(JUMP, "dynamic \"jump\" {\nfor_each = each.key == \"echo\" ? [1] : []\ncontent { host = host.gate }\n}");
        apply();
        edit("\"one\"", "\"two\"");
        applyUntilFailureOf("create gate");
        changes.clear();

        assertThat(refusal()).contains("-target=host.gate");
    }

    @Test
    void a_vm_that_a_jump_names_by_address_is_guarded_and_destroyed_last() throws IOException {
        String address = world.machines().all().stream()
                .filter(machine -> machine.tag().name().equals("gate"))
                .findFirst()
                .orElseThrow()
                .address();
        edit(JUMP, "jump { address = fake_vm.gate.ip }");
        apply();
        ExpectedWarnings.assertRaised(
                HostWarnings.JUMP_HOST_LOST,
                run("plan", "-replace=fake_vm.gate").out());
        assertThat(run("plan", "-replace=fake_vm.gate").exit()).isEqualTo(8);

        edit("jump { address = fake_vm.gate.ip }", "jump { address = \"" + address + "\" }");
        apply();
        assertThat(refusal("-replace=fake_vm.gate")).contains("jump-host-lost");

        succeed("destroy", "-auto-approve", "-parallelism=1");
        assertThat(changes).anyMatch(change -> change.matches("destroy gate without \\[(\\w+, ){3,}\\w+]"));
    }

    @Test
    void a_restart_reboots_the_jump_host_before_any_node_is_drained() {
        assertThat(succeed("restart", "delta", "gate", "-auto-approve"))
                .containsSubsequence(
                        "Reboot gate: done",
                        "Record the status of services before draining delta",
                        "Reboot delta: done");
    }
}
