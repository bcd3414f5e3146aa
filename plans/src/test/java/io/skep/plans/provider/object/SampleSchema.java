package io.skep.plans.provider.object;

import io.skep.plans.hcl.eval.ExpressionTester;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The schema of a machine with every form of attribute and block, and a short way to write its values. */
final class SampleSchema {
    private static final ValueSchema TEXT = ValueSchema.of(Shape.STRING);
    private static final ValueSchema PART = ValueSchema.object(Map.of(
                    "name", TEXT.with(Trait.OPTIONAL),
                    "id", TEXT.with(Trait.COMPUTED),
                    "key", TEXT.with(Trait.OPTIONAL, Trait.SENSITIVE)))
            .with(Trait.NESTED);

    static final ValueSchema MACHINE = ValueSchema.object(Map.ofEntries(
                    Map.entry("id", TEXT.with(Trait.COMPUTED)),
                    Map.entry("name", TEXT.with(Trait.OPTIONAL)),
                    Map.entry("zone", TEXT.with(Trait.OPTIONAL, Trait.COMPUTED)),
                    Map.entry("password", TEXT.with(Trait.OPTIONAL, Trait.SENSITIVE)),
                    Map.entry("token", TEXT.with(Trait.OPTIONAL, Trait.WRITE_ONLY)),
                    Map.entry("tags", ValueSchema.of(Shape.MAP, TEXT).with(Trait.OPTIONAL)),
                    Map.entry("names", ValueSchema.of(Shape.SET, TEXT).with(Trait.OPTIONAL)),
                    Map.entry(
                            "ports",
                            ValueSchema.of(Shape.SET, ValueSchema.of(Shape.NUMBER))
                                    .with(Trait.OPTIONAL)),
                    Map.entry("extra", ValueSchema.of(Shape.DYNAMIC).with(Trait.OPTIONAL)),
                    Map.entry("disk", ValueSchema.of(Shape.LIST, PART).with(Trait.BLOCK, Trait.NESTED)),
                    Map.entry("rule", ValueSchema.of(Shape.SET, PART).with(Trait.BLOCK, Trait.NESTED)),
                    Map.entry("boot", PART.with(Trait.BLOCK)),
                    Map.entry("nic", PART.with(Trait.OPTIONAL, Trait.COMPUTED)),
                    Map.entry("users", ValueSchema.of(Shape.MAP, PART).with(Trait.OPTIONAL, Trait.NESTED))))
            .with(Trait.NESTED);

    private SampleSchema() {}

    /** Evaluates the attributes of an object, in which {@code unknown} and {@code secret} are such values. */
    static Entries entries(String attributes) {
        Value secret = new Secret(Values.text("hunter2"), new Value.Source("var.secret", Entries.NONE));
        return (Entries) ExpressionTester.withBindings(Map.of("unknown", OpaqueValues.UNKNOWN, "secret", secret))
                .value("{" + attributes.replace('\'', '"') + "}");
    }

    /** Returns a conforming object, as a provider would. */
    static Value machine(String attributes) {
        return conforming(MACHINE, entries(attributes));
    }

    private static Value conforming(ValueSchema schema, Value value) {
        return value instanceof Nothing
                ? schema.unset()
                : schema.map(value, (_, inner, part) -> conforming(inner, part));
    }

    /** Splits paths such as {@code disk.0.name tags.team}. A star is the whole object. */
    static List<List<String>> paths(String text) {
        return Stream.of(text.split(" "))
                .map(path -> path.equals("*") ? List.<String>of() : List.of(path.split("\\.")))
                .toList();
    }
}
