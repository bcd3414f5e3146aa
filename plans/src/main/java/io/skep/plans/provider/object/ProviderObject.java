package io.skep.plans.provider.object;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An object as the state stores it, in the output {@link Deciding#OBJECT}. Only the provider reads it. The resource's other
 * outputs are its {@link ObjectView}.
 *
 * @param provider the provider configuration that manages it
 * @param writer the source and version of the provider that wrote it
 * @param identity as the provider's client returned it, or null
 * @param tainted whether its creation failed, so that it must be replaced
 * @param movedFrom the type that it still has, if it was moved to another and that type's provider has not converted it yet
 */
public record ProviderObject(
        Address provider,
        String writer,
        long schemaVersion,
        Value value,
        String privateData,
        Value identity,
        boolean tainted,
        Optional<String> movedFrom) {
    private static final long FORMAT = 1;
    private static final String CREATION = "creation";
    private static final String FIRST_ID = "first_id";
    private static final String IDENTITY = "identity";

    private record Stored(
            long format,
            Optional<String> provider,
            Optional<String> writer,
            Optional<Long> schemaVersion,
            Value attributes,
            @SpecReader.Named("private") Optional<String> privateData,
            Value identity,
            Optional<Boolean> tainted) {
        static final SpecReader<Stored> READER = SpecReader.of(Stored.class);
    }

    /** Returns the object in a resource's outputs. There is none until a create has returned. */
    public static Optional<ProviderObject> in(Entries outputs) {
        if (!(StoredSecret.content(outputs.get(Deciding.OBJECT)) instanceof Entries stored)) {
            return Optional.empty();
        }
        Stored object = Stored.READER.read(stored);
        if (object.format() != FORMAT) {
            throw new UserError("A newer version of skep stored this provider's object. Use that version.");
        }
        return Optional.of(new ProviderObject(
                Address.parse(object.provider().orElseThrow()),
                object.writer().orElseThrow(),
                object.schemaVersion().orElseThrow(),
                object.attributes(),
                object.privateData().orElseThrow(),
                object.identity(),
                object.tainted().orElseThrow(),
                Values.textOf(outputs, Deciding.MOVED_FROM)));
    }

    /**
     * Returns the resource's outputs. The digest covers what a configuration can set, so a counter or a time stamp that moves at
     * each read makes no plan stale.
     *
     * @param earlier the outputs so far, of which those that are no longer set are removed
     */
    public Entries toOutputs(ObjectView view, Entries earlier) {
        Entries stored = Entries.of(Map.of(
                        "format", Values.number(FORMAT),
                        "provider", Values.text(provider.toString()),
                        "writer", Values.text(writer),
                        "schema_version", Values.number(schemaVersion),
                        "attributes", value,
                        "private", Values.text(privateData),
                        "tainted", Values.bool(tainted)))
                .with(IDENTITY, identity)
                .with(CREATION, creationOf(earlier).<Value>map(Values::text).orElse(Value.NOTHING))
                .with(
                        FIRST_ID,
                        firstIdOf(earlier)
                                .filter(id ->
                                        creationOf(earlier).isEmpty() && !id.equals(ValueSchema.part(value, "id")))
                                .orElse(Value.NOTHING));
        String digest = Sha256.hex(ValuePrinter.print(ConfigValues.configurable(view.schema(), value))
                + ValuePrinter.print(ValueSchema.part(value, "id")));
        return removing(earlier)
                .overlaidWith(Entries.NONE
                        .updatedWith(view.after(earlier).of(value))
                        .with(
                                Deciding.OBJECT,
                                new Masked(digest, StoredSecret.of(stored).source())));
    }

    /** Returns the address whose type the object has. */
    public Address typedAddress(Address address) {
        return movedFrom.map(address::as).orElse(address);
    }

    /** Returns the outputs that remove these. */
    public static Entries removing(Entries outputs) {
        return (Entries) OpaqueValues.mapElements(outputs, _ -> Value.NOTHING);
    }

    /** Returns the attributes among a resource's outputs. */
    public static Entries attributes(Entries outputs) {
        return Entries.NONE.updatedWith(outputs.with(Deciding.OBJECT, Value.NOTHING));
    }

    /**
     * Returns the token that identifies an object's creation, or empty for an imported object. A provider may give a
     * new object the ID of its predecessor, so the ID cannot distinguish the two. The token stays the same for the
     * object's lifetime.
     */
    public static Optional<String> creationOf(Entries outputs) {
        return StoredSecret.content(outputs.get(Deciding.OBJECT)) instanceof Entries stored
                ? Values.textOf(stored, CREATION)
                : Optional.empty();
    }

    /** Returns the ID with which an object came into the state, which stands in for its creation. An update or a read may change the ID. */
    public static Optional<Value> firstIdOf(Entries outputs) {
        return StoredSecret.content(outputs.get(Deciding.OBJECT)) instanceof Entries stored
                ? Stream.of(stored.get(FIRST_ID), ValueSchema.part(stored.get("attributes"), "id"))
                        .filter(id -> !(id instanceof Value.Nothing))
                        .findFirst()
                : Optional.empty();
    }

    /** Returns the earlier outputs to pass to {@link #toOutputs} for an object that this step creates. */
    public static Entries createdBy(String stepId, Entries earlier) {
        return earlier.with(Deciding.OBJECT, StoredSecret.of(Entries.NONE.with(CREATION, Values.text(stepId))));
    }
}
