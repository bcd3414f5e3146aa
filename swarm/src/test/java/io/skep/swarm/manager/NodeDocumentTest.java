package io.skep.swarm.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.NodeView;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeDocumentTest {
    @ParameterizedTest
    @CsvSource({"192.0.2.7:2377, 192.0.2.7", "[2001:db8::7]:2377, 2001:db8::7"})
    void a_leader_without_an_address_has_that_of_its_raft_member(String raftAddress, String expected) {
        var node = EngineJson.object();
        node.putObject("Status").put("Addr", "0.0.0.0");
        node.putObject("ManagerStatus").put("Addr", raftAddress);

        assertThat(NodeDocument.addressOf(new NodeView(node))).isEqualTo(expected);
    }
}
