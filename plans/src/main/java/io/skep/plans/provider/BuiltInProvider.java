package io.skep.plans.provider;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.provider.object.ConfigValues;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.protocol.ProviderClient;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/** The provider of {@code terraform_data}, which is part of Terraform and so has no package. Its objects exist only in the state. */
final class BuiltInProvider implements ProviderSchema, ProviderClient {
    static final BuiltInProvider INSTANCE = new BuiltInProvider();

    private static final String ID = "id";
    private static final String INPUT = "input";
    private static final String OUTPUT = "output";
    private static final String TRIGGERS = "triggers_replace";

    private static final TypeSchema TYPE = new TypeSchema(
            "terraform_data",
            0,
            ValueSchema.object(Map.of(
                            ID, attribute(Shape.STRING, Trait.COMPUTED, "A random ID, which a replacement changes."),
                            INPUT, attribute(Shape.DYNAMIC, Trait.OPTIONAL, "A value to store."),
                            OUTPUT, attribute(Shape.DYNAMIC, Trait.COMPUTED, "The input, once it is applied."),
                            TRIGGERS,
                                    attribute(
                                            Shape.DYNAMIC, Trait.OPTIONAL, "A value whose change forces replacement.")))
                    .with(Trait.NESTED));

    private BuiltInProvider() {}

    private static ValueSchema attribute(Shape shape, Trait trait, String description) {
        return ValueSchema.of(shape).with(List.of(trait), description);
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public ValueSchema configuration() {
        return ValueSchema.object(Map.of()).with(Trait.NESTED);
    }

    @Override
    public SortedSet<String> typeNames(boolean data) {
        return new TreeSet<>(data ? List.of() : List.of(TYPE.name()));
    }

    @Override
    public Optional<TypeSchema> type(String name, boolean data) {
        return Optional.of(TYPE).filter(_ -> typeNames(data).contains(name));
    }

    @Override
    public Reply configure(Value config) {
        return Reply.of(Value.NOTHING);
    }

    @Override
    public Reply validate(TypeSchema type, boolean data, Value config) {
        return Reply.of(Value.NOTHING);
    }

    @Override
    public Reply upgrade(TypeSchema type, long schemaVersion, Value stored) {
        return Reply.of(type.block().map(stored, (_, _, part) -> part));
    }

    @Override
    public Reply move(
            TypeSchema type,
            String source,
            String sourceType,
            long schemaVersion,
            Value stored,
            String privateData,
            Value identity) {
        if (!sourceType.equals("null_resource")) {
            return Reply.failure("only a null_resource can become a terraform_data");
        }
        Entries kept = Entries.NONE.with(TRIGGERS, ValueSchema.part(stored, "triggers"));
        return Reply.of(
                ((Entries) ConfigValues.convert(TYPE.block(), kept, "")).with(ID, ValueSchema.part(stored, ID)));
    }

    @Override
    public Reply read(TypeSchema type, Value object, String privateData, Value identity) {
        return Reply.of(object);
    }

    @Override
    public Reply readData(TypeSchema type, Value config) {
        throw new IllegalArgumentException("there is no data source " + type.name());
    }

    @Override
    public Reply importObject(TypeSchema type, String id) {
        return Reply.of(Entries.NONE.with(ID, Values.text(id)));
    }

    @Override
    public Reply plan(TypeSchema type, Value prior, Value proposed, Value config, String privateData, Value identity) {
        if (!(proposed instanceof Entries planned)) {
            return Reply.of(proposed);
        }
        if (prior instanceof Entries old && isSame(TRIGGERS, old, planned)) {
            return Reply.of(
                    isSame(INPUT, old, planned)
                            ? old
                            : planned.with(TRIGGERS, old.get(TRIGGERS)).with(OUTPUT, unknownOutput(planned)));
        }
        Value output = planned.get(INPUT) instanceof Nothing ? Value.NOTHING : unknownOutput(planned);
        return new Reply(
                planned.with(ID, OpaqueValues.UNKNOWN).with(OUTPUT, output),
                "",
                List.of(List.of(TRIGGERS)),
                false,
                List.of(),
                List.of());
    }

    /** Leaves the types aside: Terraform may have stored a list where skep has a tuple. */
    private static boolean isSame(String attribute, Entries old, Entries planned) {
        ObjectView view = new ObjectView(TYPE.block(), List.of());
        return view.of(old).get(attribute).equals(view.of(planned).get(attribute));
    }

    /** The output will have the input's type. */
    private static Value unknownOutput(Entries planned) {
        Value input =
                new ObjectView(TYPE.block(), List.of()).forExpressions(planned).get(INPUT);
        return Outline.of(input).unknown();
    }

    @Override
    public Reply apply(ApplyContext context, TypeSchema type, Value prior, Reply planned, Value config) {
        if (!(planned.value() instanceof Entries object)) {
            return planned;
        }
        Value id =
                object.get(ID) instanceof Later ? Values.text(UUID.randomUUID().toString()) : object.get(ID);
        return Reply.of(object.with(ID, id).with(OUTPUT, object.get(INPUT)));
    }

    @Override
    public boolean isResponsive() {
        return true;
    }
}
