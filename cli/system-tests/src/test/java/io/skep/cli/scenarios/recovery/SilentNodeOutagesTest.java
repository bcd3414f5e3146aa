package io.skep.cli.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a silent node counts as out of service, and that the rest of a plan goes out without it. */
@Tag("long")
class SilentNodeOutagesTest extends FleetFixture {
    private static final int DEFERRED = 6;
    private static final int REFUSED = 8;

    @BeforeEach
    void applyTopology() throws IOException {
        writeTopology("""
                host "m" {
                  for_each = toset(["a", "b", "c"])
                  name     = each.key
                  driver "simulated" {}
                  engine { version = "27" }
                  swarm { role = "manager" }
                }
                host "w" {
                  for_each = toset(["x", "y"])
                  name     = each.key
                  driver "simulated" {}
                  engine { version = "27" }
                  swarm { role = "worker" }
                }
                swarm {}
                service "web" {
                  image         = "web:1"
                  resolve_image = "never"
                  replicas      = 2
                }
                """);
        succeed("apply", "-auto-approve");
    }

    @Test
    void an_upgrade_waits_for_a_silent_manager_and_a_release_does_not() throws IOException {
        world.takeDown("a");
        edit("\"27\"", "\"28\"");
        edit("web:1", "web:2");

        assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve"))
                .contains("the quorum needs b while there is no answer from a")
                .contains("it takes x out of service, and upgrade.batch allows no more nodes to be down")
                .doesNotContain("Drain");
        assertThat(succeed("ps")).contains("web:2");

        catchUp("a");
    }

    @Test
    void a_larger_batch_upgrades_the_workers_one_at_a_time() throws IOException {
        edit("swarm {}", "swarm {\n upgrade { batch = 2 }\n}");
        succeed("apply", "-auto-approve");
        world.takeDown("a");
        edit("\"27\"", "\"28\"");

        assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve"))
                .contains("the quorum needs b", "the quorum needs c")
                .doesNotContain("upgrade.batch allows");
        assertThat(succeed("state", "show", "engine.w[\"x\"]")).contains("\"28\"");
        assertThat(succeed("state", "show", "engine.w[\"y\"]")).contains("\"28\"");
    }

    @Test
    void a_manager_that_the_quorum_needs_is_neither_replaced_nor_removed() throws IOException {
        world.takeDown("a");

        assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve", "-replace=host.m[\"b\"]"))
                .contains("the quorum needs b");
        edit("\"b\", \"c\"]", "\"b\"]");
        assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve")).contains("the quorum needs c");

        catchUp("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain", "stop", "restart"})
    void a_command_leaves_the_other_managers_in_service(String command) {
        world.takeDown("a");

        assertThat(unwrappedOutput(REFUSED, command, "b", "-auto-approve")).contains("only 1 of 3 managers");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "host = host.w[\"x\"]; it can run only on x",
                "replicas = 5|max_per_node = 1; it needs room for 5 tasks, and the nodes other than x have room for 4"
            })
    void a_service_that_the_other_nodes_cannot_run_waits(String placement, String reason) throws IOException {
        edit("replicas      = 2", placement.replace('|', '\n'));
        succeed("apply", "-auto-approve");
        world.takeDown("x");
        edit("web:1", "web:2");

        assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve")).contains(reason);

        catchUp("x");
    }

    @Test
    void a_secret_is_rotated_and_a_network_removed_beside_a_service_that_waits() throws IOException {
        write("password", "first-value");
        edit("replicas      = 2", "secret { source = secret.password }\nnetworks = [network.old]");
        write("db.hcl", """
                secret "password" { value = sensitive(file("password")) }
                service "db" {
                  image         = "db:1"
                  resolve_image = "never"
                  host          = host.w["x"]
                  secret { source = secret.password }
                }
                """);
        write("network.hcl", "network \"old\" {}");
        succeed("apply", "-auto-approve");
        world.takeDown("x");
        write("password", "second-value");
        write("network.hcl", "");
        edit("networks = [network.old]", "");

        assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve"))
                .contains("Update service web", "Remove network old: done", "service.db still uses it")
                .doesNotContain("may still exist");

        catchUp("x");
    }

    @Test
    void a_new_root_certificate_waits_for_every_node_and_holds_no_release_back() throws IOException {
        world.takeDown("x");
        edit("swarm {}", "swarm {\n rotate { ca = \"1\" }\n}");
        edit("web:1", "web:2");

        assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve")).contains("it needs x, which does not answer");
        assertThat(succeed("ps")).contains("web:2");

        catchUp("x");
    }

    private void catchUp(String host) {
        world.bringBack(host);
        succeed("apply", "-auto-approve");
        assertNoChanges();
    }
}
