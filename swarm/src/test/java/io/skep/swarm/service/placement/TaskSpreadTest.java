package io.skep.swarm.service.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** When the tasks of a service are evenly spread. */
class TaskSpreadTest {

    private final List<ObjectNode> nodes = new ArrayList<>();
    private final List<ObjectNode> tasks = new ArrayList<>();

    @Test
    void a_difference_of_one_is_even_and_one_of_two_is_not() {
        node("a", "x", 3);
        node("b", "x", 2);

        assertThat(spread("{}").even()).isTrue();
        node("c", "x", 0);
        assertThat(spread("{}").even()).isFalse();
        assertThat(spread("{}").counts()).isEqualTo(Map.of("a", 3L, "b", 2L, "c", 0L));
    }

    @Test
    void only_nodes_that_may_have_its_tasks_count() {
        node("a", "x", 2);
        node("b", "y", 0);

        assertThat(spread("{\"Placement\":{\"Constraints\":[\"node.labels.zone==x\"]}}")
                        .even())
                .isTrue();
        assertThat(spread("{\"Placement\":{\"Platforms\":[{\"OS\":\"linux\",\"Architecture\":\"arm64\"}]}}")
                        .even())
                .isTrue();
        availability("b", "pause");
        assertThat(spread("{}").even()).isTrue();
    }

    @Test
    void a_node_without_room_for_one_more_lacks_none() {
        node("a", "x", 4);
        node("b", "x", 1);
        node("c", "x", 2);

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
    void what_a_service_is_to_be_spread_over_comes_before_its_nodes() {
        node("a", "x", 3);
        node("b", "y", 1);
        node("c", "y", 1);
        String zones = "{\"Placement\":{\"Preferences\":[{\"Spread\":{\"SpreadDescriptor\":\"node.labels.zone\"}}]}}";

        assertThat(spread("{}").even()).isFalse();
        assertThat(spread(zones).even()).isTrue();
        node("d", "y", 4);
        assertThat(spread(zones).even()).isFalse();
    }

    @Test
    void tasks_that_are_over_and_those_of_others_do_not_count() {
        node("a", "x", 1);
        node("b", "x", 0);
        tasks.add((ObjectNode) EngineJson.parse("{\"ServiceID\":\"s\",\"NodeID\":\"a\",\"DesiredState\":\"shutdown\"}"));
        tasks.add((ObjectNode) EngineJson.parse("{\"ServiceID\":\"t\",\"NodeID\":\"a\",\"DesiredState\":\"running\"}"));

        assertThat(spread("{}").even()).isTrue();
    }

    private TaskSpread spread(String template) {
        ObjectNode service = (ObjectNode) EngineJson.parse("{\"ID\":\"s\",\"Spec\":{\"TaskTemplate\":" + template + "}}");
        return TaskSpread.of(service, nodes, tasks);
    }

    /** A node of 1000 bytes and two processors, where each task reserves 100 bytes. */
    private void node(String id, String zone, int count) {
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

    private void availability(String id, String word) {
        nodes.stream()
                .filter(node -> node.path("ID").asString("").equals(id))
                .forEach(node -> ((ObjectNode) node.path("Spec")).put("Availability", word));
    }
}
