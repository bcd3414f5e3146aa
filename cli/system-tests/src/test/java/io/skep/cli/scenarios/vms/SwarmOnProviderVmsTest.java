package io.skep.cli.scenarios.vms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies what ties the swarm itself to a provider: an address that a node advertises, and the Docker provider's objects. */
@Tag("long")
class SwarmOnProviderVmsTest extends ProviderVmsFixture {

    @Override
    public void editFirstTopology() throws IOException {
        edit("swarm { role", "swarm {\nadvertise_addr = each.value.ip\nrole");
        edit("\"manager\" }", "\"manager\"\n}");
    }

    @Test
    void vms_can_be_updated_although_their_nodes_advertise_an_address_that_becomes_unknown() throws IOException {
        edit("memory   = 1", "memory   = 2");

        assertThat(apply()).contains("may stay the same", "ignore_changes").doesNotContain("-target=");

        assertEachInItsTurn(5);
    }

    @Test
    void a_vm_that_moves_to_another_key_needs_its_host_moved_too() throws IOException {
        String moved = "moved {\nfrom = %1$s.all[\"echo\"]\nto = %1$s.all[\"delta2\"]\n}\nservice \"web\"";
        edit("\"echo\"])", "\"delta2\"])");
        edit("name     = each.key", "name     = replace(each.key, \"delta2\", \"echo\")");
        edit("each.key == \"echo\"", "each.key == \"delta2\"");
        edit("service \"web\"", moved.formatted("fake_vm"));
        assertThat(refusal()).contains("would remove the node of both from the swarm", "keep name = \"echo\"");

        edit("service \"web\"", moved.formatted("host"));
        edit("engine {}", "name = each.value.name\nengine {}");
        assertThat(apply()).contains("0 to add, 0 to change, 0 to destroy");
    }

    @Test
    void hosts_cannot_swap_their_running_vms() throws IOException {
        edit(
                "for_each = fake_vm.all",
                "for_each = merge(fake_vm.all, { delta = fake_vm.all.echo, echo = fake_vm.all.delta })");

        assertThat(refusal()).contains("would remove the node of both from the swarm");
    }

    @Test
    void a_successors_hostname_is_not_assumed_to_be_its_hosts_name() throws IOException {
        edit("replicas = 4", "constraints = [\"node.hostname==vm-7\"]");
        assertThat(succeed("plan", "-accept=no-suitable-node")).contains("Tasks will have no node");

        edit("\"one\"", "\"two\"");
        assertThat(succeed("plan")).doesNotContain("Tasks will have no node");
    }

    @Test
    void a_destroy_removes_the_docker_providers_objects_while_the_swarm_is_whole() throws IOException {
        edit("service \"web\"", """
                resource "docker_config" "site" {
                  provider = fake
                  name     = "site"
                }
                service "web\"""");
        apply();
        changes.clear();

        failing = "destroy site";
        assertThat(run("destroy", "-auto-approve").exit()).isNotZero();
        assertThat(away()).isEmpty();
        failing = "";
        succeed("destroy", "-auto-approve");

        assertThat(changes).contains("destroy site without []");
    }
}
