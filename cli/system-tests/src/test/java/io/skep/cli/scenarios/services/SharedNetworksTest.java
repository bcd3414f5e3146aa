package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** A network that others use too. */
class SharedNetworksTest extends FleetFixture {

    private static final String TOPOLOGY = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            network "front" { mtu = 1450 }
            service "web" {
              image    = "nginx:1"
              networks = [network.front]
            }
            """;

    @Test
    void it_is_not_replaced_while_an_unmanaged_service_uses_it() throws IOException {
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
        FakeSwarm swarm = world.swarms().iterator().next();
        ObjectNode spec =
                (ObjectNode) swarm.objects("services").getFirst().path("Spec").deepCopy();
        spec.put("Name", "handmade").remove("Labels");
        String id = swarm.makeByHand("services", spec);
        writeTopology(TOPOLOGY.replace("1450", "1400"));

        assertThat(skep.run("plan").err()).contains("Network is in use outside the topology", "handmade");

        swarm.removeByHand("services", id);
        succeed("apply", "-auto-approve");
    }
}
