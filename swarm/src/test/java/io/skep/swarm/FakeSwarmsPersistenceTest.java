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
class FakeSwarmsPersistenceTest {

    private final TreeMap<String, String> storedEntries = new TreeMap<>();
    private final SimulationStore store = new SimulationStore() {
        @Override
        public void put(String key, Supplier<String> text) {
            storedEntries.put(key, text.get());
        }

        @Override
        public void remove(String key) {
            storedEntries.remove(key);
        }
    };

    @Test
    void reloads_a_swarm_with_its_nodes_services_and_versions() throws Exception {
        FakeSwarms swarms = new FakeSwarms(new TreeMap<>(), store);
        EngineApi first = new EngineApi("a", new FakeEngine("a", "10.0.0.1", swarms));
        EngineApi second = new EngineApi("b", new FakeEngine("b", "10.0.0.2", swarms));
        first.post(ApiPath.to("/swarm/init"), EngineJson.parse("{\"Spec\":{}}"));
        String token = first.getObject(ApiPath.to("/swarm"))
                .path("JoinTokens")
                .path("Worker")
                .asString("");
        second.post(ApiPath.to("/swarm/join"), EngineJson.object().put("JoinToken", token));
        first.post(ApiPath.to("/services/create"), (ObjectNode) EngineJson.parse("{\"Name\":\"web\"}"));
        List<ObjectNode> nodes = first.list(ApiPath.to("/nodes"));

        FakeSwarms reloadedSwarms = new FakeSwarms(storedEntries, SimulationStore.NONE);
        EngineApi reloaded = new EngineApi("a", new FakeEngine("a", "10.0.0.1", reloadedSwarms));
        new FakeEngine("b", "10.0.0.2", reloadedSwarms);

        assertThat(reloaded.list(ApiPath.to("/nodes"))).isEqualTo(nodes);
        assertThat(reloaded.getObject(ApiPath.to("/services/web"))
                        .path("Spec")
                        .path("Name")
                        .asString(""))
                .isEqualTo("web");
        assertThat(reloaded.getObject(ApiPath.to("/swarm"))
                        .path("JoinTokens")
                        .path("Worker")
                        .asString(""))
                .isEqualTo(token);
    }

    @Test
    void engines_of_separate_simulations_cannot_join_each_other() throws Exception {
        EngineApi first = new EngineApi("a", new FakeEngine("a", "10.0.0.1", new FakeSwarms()));
        first.post(ApiPath.to("/swarm/init"), EngineJson.parse("{\"Spec\":{}}"));
        String token = first.getObject(ApiPath.to("/swarm"))
                .path("JoinTokens")
                .path("Worker")
                .asString("");
        FakeEngine other = new FakeEngine("b", "10.0.0.2", new FakeSwarms());

        assertThat(catchThrowable(() -> new EngineApi("b", other)
                        .post(ApiPath.to("/swarm/join"), EngineJson.object().put("JoinToken", token))))
                .hasMessageContaining("A valid join token is necessary");
    }
}
