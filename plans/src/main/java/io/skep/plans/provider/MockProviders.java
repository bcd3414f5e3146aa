package io.skep.plans.provider;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.object.ConfigValues;
import io.skep.plans.provider.object.ProposedValues;
import io.skep.plans.provider.protocol.ProviderClient;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Answers every call from the schemas alone, so nothing is read or changed. An object is what its block says, plus made-up values
 * for what is computed. The same calls give the same values, and no change forces a replacement.
 */
public final class MockProviders implements Providers {
    private final Providers schemas;
    private final Function<Address, Entries> overrides;
    private final Map<Address, Integer> applies = new ConcurrentHashMap<>();

    /**
     * Creates the mocks.
     *
     * @param schemas is asked only for schemas and functions
     * @param overrides returns the values that a resource or data source gets instead of made-up ones
     */
    public MockProviders(Providers schemas, Function<Address, Entries> overrides) {
        this.schemas = schemas;
        this.overrides = overrides;
    }

    @Override
    public ProviderSchema schema(String source, String constraint) {
        return schemas.schema(source, constraint);
    }

    @Override
    public ProviderSchema schemaOfVersion(String source, String version) {
        return schemas.schemaOfVersion(source, version);
    }

    @Override
    public ProviderClient connect(String source, Value config) {
        return new MockClient(Address.of(Kinds.PROVIDER, source));
    }

    @Override
    public ProviderClient connect(String source, Value config, Address subject) {
        // The built-in provider reaches nothing, and a made-up output would not be its input.
        return source.equals(ProviderCatalog.BUILT_IN)
                        && overrides.apply(subject).entries().isEmpty()
                ? BuiltInProvider.INSTANCE
                : new MockClient(subject);
    }

    @Override
    public ProviderClient forFunctions(String source) throws RemoteException, InterruptedException {
        return schemas.forFunctions(source);
    }

    /** The state that goes with mocks is thrown away. */
    @Override
    public boolean canStoreSecrets() {
        return true;
    }

    private final class MockClient implements ProviderClient {
        private final Address address;

        MockClient(Address address) {
            this.address = address;
        }

        @Override
        public Reply configure(Value config) {
            return Reply.of(Value.NOTHING);
        }

        @Override
        public Reply validate(TypeSchema type, boolean data, Value config) {
            return Reply.of(given(type));
        }

        @Override
        public Reply upgrade(TypeSchema type, long schemaVersion, Value stored) {
            return Reply.of(stored);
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
            // The attributes of one type say nothing about those of another.
            return Reply.of(type.block()
                    .map(
                            Entries.NONE,
                            (name, part, _) -> name.equals("id") ? ValueSchema.part(stored, name) : part.unset()));
        }

        @Override
        public Reply read(TypeSchema type, Value object, String privateData, Value identity) {
            return Reply.of(object);
        }

        @Override
        public Reply readData(TypeSchema type, Value config) {
            return Reply.of(
                    fill(type.block(), ProposedValues.assume(type.block(), config), given(type), address.toString()));
        }

        /** A mock has no objects but those that it created. */
        @Override
        public Reply importObject(TypeSchema type, String id) {
            return Reply.of(Value.NOTHING);
        }

        @Override
        public Reply plan(
                TypeSchema type, Value prior, Value proposed, Value config, String privateData, Value identity) {
            Value kept = withoutWriteOnly(type.block(), proposed);
            return Reply.of(kept.equals(prior) ? prior : ProposedValues.assume(type.block(), kept));
        }

        @Override
        public Reply apply(ApplyContext context, TypeSchema type, Value prior, Reply planned, Value config) {
            // The count gives a replacement other values than the object that it replaces.
            String seed = address + "#" + applies.merge(address, 1, Integer::sum);
            return Reply.of(fill(type.block(), planned.value(), given(type), seed));
        }

        @Override
        public boolean isResponsive() {
            return true;
        }

        private Value given(TypeSchema type) {
            try {
                return ConfigValues.convert(settable(type.block()), overrides.apply(address), "");
            } catch (UserError e) {
                throw new UserError("its override is invalid: " + e.getMessage(), e);
            }
        }
    }

    /** Returns a schema in which any attribute may be set, and none has to be. */
    private static ValueSchema settable(ValueSchema schema) {
        TreeMap<String, ValueSchema> attributes = new TreeMap<>(schema.attributes());
        attributes.replaceAll((_, inner) -> settable(inner));
        return new ValueSchema(
                        schema.shape(),
                        attributes,
                        schema.elements().stream().map(MockProviders::settable).toList(),
                        schema.traits().stream().filter(Trait.BLOCK::equals).collect(Collectors.toSet()),
                        "")
                .with(Trait.NESTED);
    }

    private static Value withoutWriteOnly(ValueSchema schema, Value value) {
        return schema.is(Trait.WRITE_ONLY)
                ? Value.NOTHING
                : schema.map(value, (_, inner, part) -> withoutWriteOnly(inner, part));
    }

    /** Replaces what is unknown. One given block stands for every block of its list. */
    private static Value fill(ValueSchema schema, Value value, Value given, String seed) {
        if (value instanceof Later) {
            return given instanceof Nothing ? madeUp(schema, seed) : given;
        }
        return schema.map(
                value,
                (key, inner, part) -> fill(
                        inner,
                        part,
                        given instanceof Items(var items) && items.size() == 1
                                ? items.getFirst()
                                : ValueSchema.part(given, key),
                        seed + "." + key));
    }

    private static Value madeUp(ValueSchema schema, String seed) {
        return switch (schema.shape()) {
            case STRING -> Values.text(Sha256.hex(seed).substring(0, 8));
            case NUMBER -> Values.number(0);
            case BOOL -> Values.bool(false);
            case DYNAMIC -> ConfigValues.convert(schema, madeUp(ValueSchema.of(Shape.STRING), seed), "");
            case LIST, SET -> new Items(List.of());
            case MAP -> Entries.NONE;
            case TUPLE ->
                new Items(schema.elements().stream()
                        .map(inner -> madeUp(inner, seed))
                        .toList());
            case OBJECT ->
                schema.map(
                        Entries.NONE,
                        (key, inner, _) -> schema.is(Trait.NESTED) && !inner.is(Trait.COMPUTED)
                                ? inner.unset()
                                : madeUp(inner, seed + "." + key));
        };
    }
}
