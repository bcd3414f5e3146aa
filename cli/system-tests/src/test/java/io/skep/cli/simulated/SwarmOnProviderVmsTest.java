package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Verifies what ties the swarm itself to a provider: an address that a node advertises, and the Docker provider's objects. */
class SwarmOnProviderVmsTest extends ProviderVmsFixture {

    @Override
    void editFirstTopology() throws IOException {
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
    void a_successors_hostname_is_not_assumed_to_be_its_hosts_name() throws IOException {
        edit("replicas = 4", "constraints = [\"node.hostname==vm-7\"]");
        assertThat(succeed("plan")).contains("Tasks will have no node");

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
