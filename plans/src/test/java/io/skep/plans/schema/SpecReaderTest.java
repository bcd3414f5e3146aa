package io.skep.plans.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.NextStep;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SpecReaderTest {
    private static final Value.Source SOURCE = new Value.Source("var.x", Entries.NONE);

    enum Order {
        STOP_FIRST,
        START_FIRST
    }

    record Port(int target, String protocol) {}

    record Spec(
            String dataRoot,
            @Default("3") long replicas,
            Optional<Boolean> init,
            Duration delay,
            Order order,
            @Named("port") List<Port> ports,
            Map<String, String> labels,
            Value image) {}

    record Tolerant(
            MaybeKnown<String> dataRoot,
            MaybeKnown<Boolean> init,
            @Named("port") PartlyKnown<List<Port>> ports) {}

    private static final Schema SCHEMA = Schema.of(
                    Attribute.defaulted("data_root", new Type.Text(), Values.text("/var"), ""),
                    field("replicas"),
                    field("init"),
                    field("delay"),
                    field("order"),
                    field("labels"),
                    field("image"))
            .withBlock(
                    "port",
                    false,
                    true,
                    Schema.of(
                            field("target"), Attribute.defaulted("protocol", new Type.Text(), Values.text("tcp"), "")));

    private static Attribute field(String name) {
        return Attribute.optional(name, new Type.Anything(), "");
    }

    @Test
    void reads_each_type_and_reveals_secrets() {
        Value image = new Value.Secret(Values.text("web"), SOURCE);
        Entries values = Entries.of(Map.of(
                "data_root", new Value.Secret(Values.text("/srv"), SOURCE),
                "replicas", Values.number(0),
                "init", Values.bool(false),
                "delay", Values.text("1m30s"),
                "order", Values.text("start-first"),
                "port", new Value.Items(List.of(Entries.NONE.with("target", Values.number(80)))),
                "labels", Entries.NONE.with("tier", Values.number(1)),
                "image", image));

        assertThat(SpecReader.of(Spec.class, SCHEMA).read(values))
                .isEqualTo(new Spec(
                        "/srv",
                        0,
                        Optional.of(false),
                        Duration.ofSeconds(90),
                        Order.START_FIRST,
                        List.of(new Port(80, "tcp")),
                        Map.of("tier", "1"),
                        image));
    }

    @Test
    void unset_and_mistyped_fields_have_their_defaults() {
        Entries values = Entries.of(Map.of(
                "replicas", Value.Numeric.spelled("1.5"),
                "init", Values.text("perhaps"),
                "order", Values.text("never"),
                "port", Values.text("80")));

        assertThat(SpecReader.of(Spec.class, SCHEMA).read(values))
                .isEqualTo(new Spec(
                        "/var",
                        3,
                        Optional.empty(),
                        Duration.ZERO,
                        Order.STOP_FIRST,
                        List.of(),
                        Map.of(),
                        Value.NOTHING));
    }

    @Test
    void an_unknown_value_is_refused_with_its_field_and_the_target_to_apply() {
        Value address = Value.Later.of(new Value.Origin("host.a", "address"), Outline.NONE);
        Map<String, Entries> specs = Map.of(
                "data_root", Entries.NONE.with("data_root", address),
                "init", Entries.NONE.with("init", new Value.Secret(address, SOURCE)),
                "labels", Entries.NONE.with("labels", Entries.NONE.with("tier", address)),
                "target", Entries.NONE.with("port", new Value.Items(List.of(Entries.NONE.with("target", address)))));

        specs.forEach((field, spec) -> assertThatExceptionOfType(UnknownFieldException.class)
                .isThrownBy(() -> SpecReader.of(Spec.class, SCHEMA).read(spec))
                .withMessageContaining("\"" + field + "\"")
                .satisfies(
                        failure -> assertThat(failure.nextSteps()).contains(NextStep.skep("apply", "-target=host.a"))));
    }

    @Test
    void a_secret_of_which_only_the_digest_is_known_is_refused() {
        Entries stored = Entries.NONE.with("data_root", new Value.Masked("digest", SOURCE));

        assertThatThrownBy(() -> SpecReader.of(Spec.class, SCHEMA).read(stored))
                .isInstanceOf(UnknownFieldException.class)
                .hasMessageContaining("a sensitive value that was not provided");
    }

    @Test
    void a_component_that_allows_an_unknown_value_tells_it_from_an_unset_one_and_has_no_default() {
        Value unknown = new Value.Later(SOURCE, new TreeSet<>());
        SpecReader<Tolerant> reader = SpecReader.of(Tolerant.class, SCHEMA);

        Tolerant unset = reader.read(Entries.NONE);
        Tolerant late = reader.read(Entries.NONE.with("data_root", unknown).with("init", unknown));

        assertThat(unset.dataRoot().get()).isEqualTo("/var");
        assertThat(unset.init().mayBe(true)).isFalse();
        assertThat(unset.ports().require()).isEmpty();
        assertThat(late.dataRoot().known()).isEmpty();
        assertThat(late.init().mayBe(true)).isTrue();
        assertThat(late.init().is(true)).isFalse();
        assertThatThrownBy(late.dataRoot()::get).isInstanceOf(UnknownFieldException.class);
    }

    @Test
    void a_partly_known_list_keeps_only_the_elements_that_are_known_in_full() {
        Value unknown = new Value.Later(SOURCE, new TreeSet<>());
        Entries web = Entries.NONE.with("target", Values.number(80));
        SpecReader<Tolerant> reader = SpecReader.of(Tolerant.class, SCHEMA);

        PartlyKnown<List<Port>> ports = reader.read(
                        Entries.NONE.with("port", new Value.Items(List.of(web, web.with("protocol", unknown)))))
                .ports();

        assertThat(ports.known()).containsExactly(new Port(80, "tcp"));
        assertThatThrownBy(ports::require).isInstanceOf(UnknownFieldException.class);
        assertThat(reader.read(Entries.NONE.with("port", unknown)).ports().isComplete())
                .isFalse();
    }

    @Test
    void a_component_that_the_schema_lacks_is_refused() {
        assertThatThrownBy(() -> SpecReader.of(Port.class, Schema.of(field("target"))))
                .hasMessageEndingWith("the schema has no field protocol");
    }
}
