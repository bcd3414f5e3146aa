package io.skep.swarm.service.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.NodeView;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class ConstraintTest {

    private static final String NODE = """
            {"ID":"n1","Spec":{"Role":"worker","Availability":"active","Labels":{"size":"medium"}},\
            "Description":{"Hostname":"charlie","Platform":{"OS":"linux","Architecture":"x86_64"},\
            "Engine":{"Labels":{"disk":"ssd"}}},"Status":{"State":"ready","Addr":"10.0.0.3"}}\
            """;

    @ParameterizedTest
    @CsvSource({
        "node.role==worker, true",
        "node.role == worker, true",
        "node.role!=manager, true",
        "node.role==manager, false",
        "node.id==n1, true",
        "node.hostname==Charlie, true",
        "node.ip==10.0.0.3, true",
        "node.ip==10.0.0.0/24, true",
        "node.ip!=10.0.0.0/24, false",
        "node.ip==10.1.0.0/16, false",
        "node.ip!=nonsense, false",
        "Node.Labels.size==MEDIUM, true",
        "node.labels.Size==medium, false",
        "size==medium, false",
        "node.size!=medium, false",
        "node.labels.size==medium, true",
        "node.labels.size!=medium, false",
        "node.labels.other!=x, true",
        "engine.labels.disk==ssd, true",
        "node.platform.os==linux, true",
        "node.platform.arch==arm64, false",
    })
    void evaluates_constraints_like_the_scheduler(String text, boolean expected) {
        assertThat(Constraint.parse(text).orElseThrow().mayMatch(new NodeView((ObjectNode) EngineJson.parse(NODE))))
                .isEqualTo(expected);
    }

    @Test
    void only_ready_and_active_nodes_are_eligible() {
        ObjectNode ready = (ObjectNode) EngineJson.parse(NODE);
        ObjectNode down = ready.deepCopy();
        ((ObjectNode) down.path("Status")).put("State", "down");
        ObjectNode drained = ready.deepCopy();
        ((ObjectNode) drained.path("Spec")).put("Availability", "drain");
        assertThat(List.of(ready, down, drained))
                .filteredOn(node -> Placement.isSchedulable(new NodeView(node)))
                .containsExactly(ready);
    }
}
