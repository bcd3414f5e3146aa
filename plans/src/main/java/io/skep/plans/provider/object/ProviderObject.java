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
 * The object that a Terraform provider manages for one resource, as the state stores it. It is kept
 * whole in the hidden output {@link Deciding#OBJECT}, to be passed back to the provider.
 * Expressions and plans use the resource's other outputs, which an {@link ObjectView} derives from
 * the object.
 *
 * @param provider the provider configuration that manages the object
 * @param writer the source and version of the provider that wrote the object
 * @param schemaVersion the version of the provider's schema that {@code value} conforms to
 * @param value the object's attributes
 * @param privateData the bytes that the provider keeps with the object, in Base64
 * @param identity the resource identity that the provider returned, or {@link Value#NOTHING}
 * @param tainted whether the object's creation failed, so that it must be replaced
 * @param movedFrom the previous resource type, if the resource was moved to another type and the
 *     provider has not converted the object yet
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
     * Returns the resource's outputs: this object, and the attributes that the view derives from
     * it.
     *
     * <p>The object is stored with a digest of its ID and of the attributes that a configuration
     * can set. The digest leaves out read-only attributes, so a counter or a timestamp that changes
     * at each read does not make a saved plan stale.
     *
     * @param earlier the resource's previous outputs. The result removes each one that the object
     *     no longer sets.
     */
    public Entries toOutputs(ObjectView view, Entries earlier) {
        // FIRST_ID is stored only for an object that has no creation token and whose ID has
        // changed.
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

    /**
     * Returns the address with the type that the object still has: the old one after an unconverted
     * move.
     */
    public Address typedAddress(Address address) {
        return movedFrom.map(address::as).orElse(address);
    }

    /**
     * Returns an update that removes all the given outputs, by setting each to
     * {@link Value#NOTHING}.
     */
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

    /**
     * Returns the ID that an object had when it entered the state. An update or a read may change
     * the current ID. The first ID identifies an object that has no {@linkplain #creationOf
     * creation token}.
     */
    public static Optional<Value> firstIdOf(Entries outputs) {
        return StoredSecret.content(outputs.get(Deciding.OBJECT)) instanceof Entries stored
                ? Stream.of(stored.get(FIRST_ID), ValueSchema.part(stored.get("attributes"), "id"))
                        .filter(id -> !(id instanceof Value.Nothing))
                        .findFirst()
                : Optional.empty();
    }

    /**
     * Returns the outputs with a step's ID as the {@linkplain #creationOf creation token}. A step
     * that creates an object passes the result to {@link #toOutputs} as {@code earlier}.
     */
    public static Entries createdBy(String stepId, Entries earlier) {
        return earlier.with(Deciding.OBJECT, StoredSecret.of(Entries.NONE.with(CREATION, Values.text(stepId))));
    }
}
