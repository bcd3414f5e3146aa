package io.skep.cli.scenarios.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.swarm.engineapi.EngineJson;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** An uninstalled engine leaves its data on the disk, and the plan says so. */
class UninstallImpactTest extends FleetFixture {
    private static final String HOST = """
            host "alpha" {
              driver "simulated" {}
              %s
            }
            """;

    @Test
    void only_a_container_that_removes_itself_is_lost() throws IOException {
        writeTopology(HOST.formatted("engine { on_destroy = \"uninstall\" }"));
        succeed("apply", "-auto-approve");
        runContainer("notes", /* autoRemove= */ false);
        runContainer("import-job", /* autoRemove= */ true);
        writeTopology(HOST.formatted(""));

        assertThat(unwrappedOutput(0, "plan"))
                .containsSubsequence(
                        "Engines uninstalled: host.alpha",
                        "Standalone containers that are interrupted: host.alpha: notes",
                        "cannot be undone: host.alpha: container import-job")
                .doesNotContain("Engines restarted", "gone with the engine");
    }

    private void runContainer(String name, boolean autoRemove) {
        ObjectNode body = EngineJson.object().put("Image", "job:1");
        body.putObject("HostConfig").put("AutoRemove", autoRemove);
        world.engine("alpha").containers().runExternally(name, body);
    }
}
