package io.skep.swarm.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.SwarmView;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class NetworkImporterTest {

    @ParameterizedTest
    @CsvSource({
        "10.20.1.0/25,   10.20.1.1,   false",
        "10.20.1.128/25, 10.20.1.129, false",
        "10.20.1.128/25, 10.20.1.254, true"
    })
    void a_stacks_network_keeps_only_addresses_that_the_swarm_did_not_choose(
            String subnet, String gateway, boolean kept) {
        ObjectNode network = EngineJson.object().put("Name", "shop_default").put("Driver", "overlay");
        network.putObject("Labels").put("com.docker.stack.namespace", "shop");
        network.withArray("/IPAM/Config").addObject().put("Subnet", subnet).put("Gateway", gateway);
        SwarmView swarm = new SwarmView(EngineJson.object().put("SubnetSize", 25));

        NetworkSpec spec = NetworkSpec.of(
                NetworkImporter.toResource(new SwarmNetwork(network), swarm).body());

        assertThat(spec.subnet().isSet()).isEqualTo(kept);
    }
}
