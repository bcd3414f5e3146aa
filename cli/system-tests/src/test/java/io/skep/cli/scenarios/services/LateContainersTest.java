package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.swarm.engineapi.EngineJson;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** A container that starts between a saved plan and its apply, on a host whose engine the plan restarts. */
class LateContainersTest extends FleetFixture {
    private static final String TOPOLOGY = """
            host "m" {
              driver "simulated" {}
              engine { %s }
              swarm { role = "manager" }
            }
            """;

    @BeforeEach
    void saveRestart() throws IOException {
        writeTopology(TOPOLOGY.formatted(""));
        succeed("apply", "-auto-approve");
        writeTopology(TOPOLOGY.formatted("log_opts = { max-size = \"5m\" }"));
        succeed("plan", "-out=saved");
    }

    private void runContainer(boolean autoRemove) {
        ObjectNode body = EngineJson.object().put("Image", "job:1");
        body.putObject("HostConfig").put("AutoRemove", autoRemove);
        world.engine("m").containers().runExternally("import-job", body);
    }

    @Test
    void one_that_would_be_lost_makes_the_plan_stale() {
        runContainer(true);

        assertThat(output(5, "apply", "saved")).containsIgnoringWhitespaces("container import-job on m would be lost");

        succeed("plan", "-out=saved");
        succeed("apply", "saved");
    }

    @Test
    void one_that_is_started_again_does_not() {
        runContainer(false);

        succeed("apply", "saved");
    }
}
