package io.skep.swarm.service.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.ObservedValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests network attachments with and without aliases and options. */
class NetworkMapperTest {

    private static final Map<String, String> IDS = Map.of("back", "n1", "front", "n2");
    private static final Map<String, String> NAMES = Map.of("n1", "back", "n2", "front");
    private static final Entries SPEC = NetworkMapper.normalize(Entries.NONE
            .with("networks", Values.texts(List.of("front")))
            .with(
                    "network",
                    new Value.Items(List.of(Entries.NONE
                            .with("source", Values.text("back"))
                            .with("aliases", Values.texts(List.of("db", "store")))
                            .with("options", Values.textEntries(Map.of("a", "1")))))));

    @Test
    void round_trips_aliases_and_options() {
        ObjectNode task = EngineJson.object();
        NetworkMapper.write(task, SPEC, IDS, Set.of());

        assertThat(task.path("Networks"))
                .hasSize(2)
                .anySatisfy(attachment -> assertThat(EngineJson.write(attachment))
                        .isEqualTo("{\"Target\":\"n1\",\"Aliases\":[\"db\",\"store\"],\"DriverOpts\":{\"a\":\"1\"}}"));
        assertThat(read(task, SPEC)).isEqualTo(SPEC);
    }

    @Test
    void removes_deleted_aliases_and_keeps_the_order() {
        ObjectNode task = EngineJson.object();
        NetworkMapper.write(task, SPEC, IDS, Set.of());
        List<String> before =
                ObservedValues.texts(task.path("Networks")).stream().toList();
        Entries plain = NetworkMapper.normalize(Entries.NONE
                .with("networks", Values.texts(List.of()))
                .with(
                        "network",
                        new Value.Items(List.of(Entries.NONE
                                .with("source", Values.text("back"))
                                .with("aliases", Values.texts(List.of()))
                                .with("options", Entries.NONE)))));
        NetworkMapper.write(task, plain, Map.of("back", "n1"), Set.of());

        assertThat(before).hasSize(2);
        assertThat(EngineJson.write(task)).isEqualTo("{\"Networks\":[{\"Target\":\"n1\"}]}");
        assertThat(read(task, plain)).isEqualTo(plain);
    }

    @Test
    void keeps_aliases_that_others_set_on_a_plain_network() {
        ObjectNode task = EngineJson.object();
        task.putArray("Networks")
                .addObject()
                .put("Target", "n2")
                .putArray("Aliases")
                .add("theirs");
        Entries plain = NetworkMapper.normalize(Entries.NONE.with("networks", Values.texts(List.of("front"))));
        NetworkMapper.write(task, plain, Map.of("front", "n2"), Set.of());

        assertThat(EngineJson.write(task)).contains("theirs");
        assertThat(read(task, plain)).isEqualTo(plain);
    }

    @Test
    void both_the_attribute_and_the_block_create_dependencies() {
        assertThat(ServiceSpec.of(SPEC).networks())
                .containsExactlyInAnyOrder(Address.of("network", "back"), Address.of("network", "front"));
    }

    private static Entries read(ObjectNode task, Entries reference) {
        ObservedValues values = new ObservedValues();
        NetworkMapper.read(task, reference, NAMES, values);
        return values.entries();
    }

    @Test
    void keeps_a_deposed_network_attached_without_reporting_it() {
        ObjectNode task = (ObjectNode) EngineJson.parse("{\"Networks\":[{\"Target\":\"old\"}]}");
        Entries plain = Entries.NONE.with("networks", Values.texts(List.of("front")));

        NetworkMapper.write(task, plain, Map.of("front", "new"), Set.of("old"));

        assertThat(EngineJson.write(task)).isEqualTo("{\"Networks\":[{\"Target\":\"old\"},{\"Target\":\"new\"}]}");
        ObservedValues values = new ObservedValues();
        NetworkMapper.read(task, plain, Map.of("old", "front", "new", "front"), values);
        assertThat(values.entries().get("networks")).isEqualTo(plain.get("networks"));
    }
}
