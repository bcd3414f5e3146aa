package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** A mount's volume options, which an engine ignores if it has a volume of that name. */
class VolumeOptionsTest extends FleetFixture {
    private static final String SUMMARY = "A volume keeps its old options";
    private static final String OPTIONS = "volume { options = { type = \"nfs\", device = \":/old\" } }";
    private static final String TOPOLOGY = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            service "web" {
              image       = "web:1"
              constraints = ["node.role==worker"]
              mount {
                source = "media"
                target = "/media"
                %s
              }
            }
            """.formatted(OPTIONS);
    private static final String EDITED = TOPOLOGY.replace(":/old", ":/new");

    @BeforeEach
    void deploy() throws IOException {
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
        ObjectNode volume = EngineJson.object().put("Name", "media").put("Driver", "local");
        volume.putObject("Options").put("type", "nfs").put("device", ":/old");
        world.engine("w").containers().addLocalVolume(volume);
    }

    private String plan(int exitCode, String topology) throws IOException {
        writeTopology(topology);
        return output(exitCode, "plan");
    }

    @Test
    void new_options_are_refused_until_the_volume_has_a_new_name() throws IOException {
        String plan = plan(8, EDITED);
        ExpectedWarnings.assertRaised(VolumeWarnings.OPTIONS_IGNORED, plan);
        assertThat(plan).containsIgnoringWhitespaces("other options on w.");
        assertThat(plan(0, EDITED.replace("\"media\"", "\"media2\""))).doesNotContain(SUMMARY);
    }

    @Test
    void nodes_that_the_service_does_not_use_are_no_obstacle() throws IOException {
        assertThat(plan(0, EDITED.replace("role==worker", "role==manager"))).doesNotContain(SUMMARY);
    }

    @Test
    void removed_options_and_a_new_service_get_it_too() throws IOException {
        assertThat(plan(8, TOPOLOGY.replace(OPTIONS, ""))).contains(SUMMARY);
        assertThat(plan(8, EDITED.replace("\"web\"", "\"site\""))).contains(SUMMARY);
        assertThat(plan(0, TOPOLOGY.replace("\"web\"", "\"site\""))).doesNotContain(SUMMARY);
    }
}
