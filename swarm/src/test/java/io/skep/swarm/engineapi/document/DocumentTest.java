package io.skep.swarm.engineapi.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.skep.plans.core.model.Difference;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentTest {

    @ParameterizedTest
    @CsvSource({
        "0s, 0, 0s",
        "10s, 10000000000, 10s",
        "90s, 90000000000, 1m30s",
        "1h30m, 5400000000000, 1h30m",
        "1.5s, 1500000000, 1s500ms",
        "250us, 250000, 250us",
        "1m30s5ms, 90005000000, 1m30s5ms"
    })
    void parses_and_formats_durations(String text, long nanos, String formatted) {
        assertThat(Durations.parse(text).toNanos()).isEqualTo(nanos);
        assertThat(Durations.format(nanos)).isEqualTo(formatted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10", "s", "10 s", "10sx", "-1s"})
    void rejects_an_invalid_duration(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Durations.parse(text));
    }

    @Test
    void includes_the_instance_key_in_object_names() {
        assertThat(ObjectNames.dockerName(Address.of("service", "web"))).isEqualTo("web");
        assertThat(ObjectNames.dockerName(Address.ofKey("service", "web", "eu")))
                .isEqualTo("web-eu");
        assertThat(ObjectNames.dockerName(Address.of("service", "web").instance(2)))
                .isEqualTo("web-2");
        assertThat(Address.parseReference("network", "net[\"a\"]")).isEqualTo(Address.ofKey("network", "net", "a"));
        assertThat(Address.parseReference("network", "network.net")).isEqualTo(Address.of("network", "net"));
    }

    @Test
    void determines_ownership_from_the_lineage_label() {
        assertThat(OwnerLabels.unmanagedReason(
                        EngineJson.parse("{\"io.skep.lineage\":\"3f0c6f3e-0000-4000-8000-000000000001\"}"),
                        Fleet.OWNERSHIP))
                .isEmpty();
        assertThat(OwnerLabels.unmanagedReason(EngineJson.parse("{}"), Fleet.OWNERSHIP))
                .contains("it was not created by skep");
        assertThat(OwnerLabels.unmanagedReason(
                        EngineJson.parse("{\"io.skep.lineage\":\"x\",\"io.skep.topology\":\"theirs\"}"),
                        Fleet.OWNERSHIP))
                .contains("it belongs to topology \"theirs\" in a different state");
    }

    @Test
    void excludes_ownership_labels_from_user_labels() {
        assertThat(OwnerLabels.userLabels(EngineJson.parse("{\"io.skep.address\":\"service.web\",\"team\":\"blue\"}")))
                .isEqualTo(Values.textEntries(Map.of("team", "blue")));
    }

    @Test
    void derives_removed_labels_from_the_differences() {
        List<Difference> differences = List.of(
                new Difference("labels[\"a.b\"]", Values.text("1"), Value.NOTHING, false),
                new Difference("labels[\"with \\\"quotes\\\"\"]", Values.text("1"), Value.NOTHING, false),
                new Difference("labels[\"kept\"]", Values.text("1"), Values.text("2"), false),
                new Difference("replicas", Values.number(1), Value.NOTHING, false));
        assertThat(Values.textsOf(OwnerLabels.removedLabels(differences), "labels"))
                .containsExactly("a.b", "with \"quotes\"");
        assertThat(OwnerLabels.removedLabels(List.of())).isEqualTo(Entries.NONE);
    }
}
