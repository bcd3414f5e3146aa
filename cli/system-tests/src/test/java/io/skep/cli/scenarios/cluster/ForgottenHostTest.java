package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The user runs {@code skep state rm} for a host and deletes its block, which keeps a machine in Terraform. */
class ForgottenHostTest extends FleetFixture {

    private static final String HOST = """
            host "%s" {
              driver "simulated" {}
              engine {}
              swarm { role = "%s" }
            }
            """;
    private static final String MANAGER = HOST.formatted("m", "manager");
    private static final String WORKER = HOST.formatted("w", "worker");

    @BeforeEach
    void forgetWorker() throws IOException {
        writeTopology(MANAGER + WORKER);
        succeed("apply", "-auto-approve");
        succeed("state", "rm", "host.w");
        writeTopology(MANAGER);
    }

    @Test
    void a_running_node_is_not_removed_and_the_advice_keeps_it() throws IOException {
        assertThat(unwrappedOutput(8, "apply", "-auto-approve"))
                .contains("Host of a running node is not in the state", "host.w", "destroy = false");
        assertThat(swarm().objects("nodes")).hasSize(2);

        writeTopology(MANAGER + WORKER);
        succeed("apply", "-auto-approve");
        writeTopology(MANAGER + "removed {\n from = host.w\n lifecycle { destroy = false }\n}\n");
        succeed("apply", "-auto-approve");

        assertThat(swarm().objects("nodes")).hasSize(2);
        assertThat(succeed("state", "list")).doesNotContain(".w");
        assertNoChanges();
    }

    @Test
    void the_node_of_a_dead_machine_is_removed() throws InterruptedException {
        world.vanish("w");
        clock.pause(Duration.ofMinutes(1));

        succeed("apply", "-auto-approve");

        assertThat(swarm().objects("nodes")).hasSize(1);
        assertNoChanges();
    }

    @Test
    void a_destroy_leaves_the_machine() {
        succeed("destroy", "-auto-approve");

        assertThat(world.names()).containsExactly("w");
    }
}
