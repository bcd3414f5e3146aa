package io.skep.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.skep.plans.simulated.SimulationStore;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarms;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests that fake swarms can be persisted and loaded by another process. */
class KeptSwarmsTest {

    private final TreeMap<String, String> pieces = new TreeMap<>();
    private final SimulationStore keeper = new SimulationStore() {
        @Override
        public void keep(String key, Supplier<String> text) {
            pieces.put(key, text.get());
        }

        @Override
        public void drop(String key) {
            pieces.remove(key);
        }
    };

    @Test
    void reloads_a_swarm_with_its_nodes_services_and_versions() throws Exception {
        FakeSwarms swarms = new FakeSwarms(new TreeMap<>(), keeper);
        EngineApi first = new EngineApi("a", new FakeEngine("a", "10.0.0.1", swarms));
        EngineApi second = new EngineApi("b", new FakeEngine("b", "10.0.0.2", swarms));
        first.post(ApiPath.to("/swarm/init"), EngineJson.parse("{\"Spec\":{}}"));
        String token = first.object(ApiPath.to("/swarm"))
                .path("JoinTokens")
                .path("Worker")
                .asString("");
        second.post(ApiPath.to("/swarm/join"), EngineJson.object().put("JoinToken", token));
        first.post(ApiPath.to("/services/create"), (ObjectNode) EngineJson.parse("{\"Name\":\"web\"}"));
        List<ObjectNode> nodes = first.list(ApiPath.to("/nodes"));

        FakeSwarms read = new FakeSwarms(pieces, SimulationStore.NONE);
        EngineApi again = new EngineApi("a", new FakeEngine("a", "10.0.0.1", read));
        new FakeEngine("b", "10.0.0.2", read);

        assertThat(again.list(ApiPath.to("/nodes"))).isEqualTo(nodes);
        assertThat(again.object(ApiPath.to("/services/web"))
                        .path("Spec")
                        .path("Name")
                        .asString(""))
                .isEqualTo("web");
        assertThat(again.object(ApiPath.to("/swarm"))
                        .path("JoinTokens")
                        .path("Worker")
                        .asString(""))
                .isEqualTo(token);
    }

    @Test
    void engines_of_separate_simulations_cannot_join_each_other() throws Exception {
        EngineApi one = new EngineApi("a", new FakeEngine("a", "10.0.0.1", new FakeSwarms()));
        one.post(ApiPath.to("/swarm/init"), EngineJson.parse("{\"Spec\":{}}"));
        String token =
                one.object(ApiPath.to("/swarm")).path("JoinTokens").path("Worker").asString("");
        FakeEngine other = new FakeEngine("b", "10.0.0.2", new FakeSwarms());

        assertThat(catchThrowable(() -> new EngineApi("b", other)
                        .post(ApiPath.to("/swarm/join"), EngineJson.object().put("JoinToken", token))))
                .hasMessageContaining("invalid join token");
    }
}
