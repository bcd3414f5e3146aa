package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A release that the swarm has rolled back, after which the service is as it was. */
class RolledBackReleaseTest extends FleetFixture {
    private static final String TOPOLOGY = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            service "web" {
              image = "web:1"
              update { failure_action = "rollback" }
            }
            """;

    @Test
    void undoing_the_edit_plans_an_update_that_gives_its_reason() throws IOException {
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
        swarm().crashes("web:2", "cannot connect");
        writeTopology(TOPOLOGY.replace("web:1", "web:2"));
        assertThat(skep.run("apply", "-auto-approve").exit()).isEqualTo(10);

        writeTopology(TOPOLOGY);

        assertThat(output(0, "plan")).contains("because its last change did not succeed");
        succeed("apply", "-auto-approve");
        assertNoChanges();
    }
}
