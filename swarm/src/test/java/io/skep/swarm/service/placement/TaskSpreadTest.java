package io.skep.swarm.service.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests when the tasks of a service count as evenly spread. */
class TaskSpreadTest {

    private final List<ObjectNode> nodes = new ArrayList<>();
    private final List<ObjectNode> tasks = new ArrayList<>();

    @Test
    void a_difference_of_one_is_even_and_one_of_two_is_not() {
        addNode("a", "x", 3);
        addNode("b", "x", 2);

        assertThat(spread("{}").even()).isTrue();
        addNode("c", "x", 0);
        assertThat(spread("{}").even()).isFalse();
        assertThat(spread("{}").counts()).isEqualTo(Map.of("a", 3L, "b", 2L, "c", 0L));
    }

    @Test
    void ignores_ineligible_nodes() {
        addNode("a", "x", 2);
        addNode("b", "y", 0);

        assertThat(spread("{\"Placement\":{\"Constraints\":[\"node.labels.zone==x\"]}}")
                        .even())
                .isTrue();
        assertThat(spread("{\"Placement\":{\"Platforms\":[{\"OS\":\"linux\",\"Architecture\":\"arm64\"}]}}")
                        .even())
                .isTrue();
        setAvailability("b", "pause");
        assertThat(spread("{}").even()).isTrue();
    }

    @Test
    void ignores_nodes_without_capacity_for_another_task() {
        addNode("a", "x", 4);
        addNode("b", "x", 1);
        addNode("c", "x", 2);

        assertThat(spread("{\"Placement\":{\"MaxReplicas\":2}}").even()).isFalse();
        assertThat(spread("{\"Placement\":{\"MaxReplicas\":1}}").even()).isTrue();
        assertThat(spread("{\"Resources\":{\"Reservations\":{\"MemoryBytes\":900}}}")
                        .even())
                .isTrue();
        assertThat(spread("{\"Resources\":{\"Reservations\":{\"MemoryBytes\":800}}}")
                        .even())
                .isFalse();
        assertThat(spread("{\"Resources\":{\"Reservations\":{\"NanoCPUs\":3000000000}}}")
                        .even())
                .isTrue();
    }

    @Test
    void applies_spread_preferences_before_comparing_nodes() {
        addNode("a", "x", 3);
        addNode("b", "y", 1);
        addNode("c", "y", 1);
        String zones = "{\"Placement\":{\"Preferences\":[{\"Spread\":{\"SpreadDescriptor\":\"node.labels.zone\"}}]}}";

        assertThat(spread("{}").even()).isFalse();
        assertThat(spread(zones).even()).isTrue();
        addNode("d", "y", 4);
        assertThat(spread(zones).even()).isFalse();
    }

    @Test
    void ignores_finished_tasks_and_tasks_of_other_services() {
        addNode("a", "x", 1);
        addNode("b", "x", 0);
        tasks.add(
                (ObjectNode) EngineJson.parse("{\"ServiceID\":\"s\",\"NodeID\":\"a\",\"DesiredState\":\"shutdown\"}"));
        tasks.add((ObjectNode) EngineJson.parse("{\"ServiceID\":\"t\",\"NodeID\":\"a\",\"DesiredState\":\"running\"}"));

        assertThat(spread("{}").even()).isTrue();
    }

    private TaskSpread spread(String template) {
        ObjectNode service =
                (ObjectNode) EngineJson.parse("{\"ID\":\"s\",\"Spec\":{\"TaskTemplate\":" + template + "}}");
        return TaskSpread.of(
                new SwarmService(service),
                nodes.stream().map(NodeView::new).toList(),
                tasks.stream().map(SwarmTask::new).toList());
    }

    /** Adds a node with 999 bytes of memory and two CPUs, and tasks on it that each reserve 100 bytes. */
    private void addNode(String id, String zone, int count) {
        nodes.add((ObjectNode) EngineJson.parse("""
                {"ID":"%s","Spec":{"Role":"worker","Availability":"active","Labels":{"zone":"%s"}},
                 "Status":{"State":"ready"},
                 "Description":{"Platform":{"OS":"linux","Architecture":"%s"},
                                "Resources":{"NanoCPUs":2000000000,"MemoryBytes":999}}}
                """.formatted(id, zone, zone.equals("x") ? "x86_64" : "aarch64")));
        for (int index = 0; index < count; index++) {
            tasks.add((ObjectNode) EngineJson.parse("""
                    {"ServiceID":"s","NodeID":"%s","DesiredState":"running",
                     "Spec":{"Resources":{"Reservations":{"MemoryBytes":100}}}}
                    """.formatted(id)));
        }
    }

    private void setAvailability(String id, String availability) {
        nodes.stream()
                .filter(node -> node.path("ID").asString("").equals(id))
                .forEach(node -> ((ObjectNode) node.path("Spec")).put("Availability", availability));
    }
}
