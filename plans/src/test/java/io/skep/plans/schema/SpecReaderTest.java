package io.skep.plans.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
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
    void unset_unknown_and_mistyped_fields_have_their_defaults() {
        Entries values = Entries.of(Map.of(
                "data_root", new Value.Later(SOURCE, new TreeSet<>()),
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
    void a_component_that_the_schema_lacks_is_refused() {
        assertThatThrownBy(() -> SpecReader.of(Port.class, Schema.of(field("target"))))
                .hasMessageEndingWith("the schema has no field protocol");
    }
}
