package io.skep.plans.provider.grpc;

import com.google.protobuf.ByteString;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A provider's answers to {@code GetProviderSchema} and {@code GetResourceIdentitySchemas}. Each type stays in its bytes until it is asked for. */
final class PluginSchema implements ProviderSchema {
    private final String version;
    private final int protocol;
    private final ValueSchema configuration;
    private final ProtoMessage capabilities;
    private final SortedMap<String, ByteString> resources;
    private final SortedMap<String, ByteString> dataSources;
    private final SortedMap<String, ByteString> functions;
    private final SortedMap<String, ByteString> identities;
    private final Map<String, TypeSchema> decoded = new ConcurrentHashMap<>();

    PluginSchema(String version, int protocol, ProtoMessage response, ProtoMessage identityResponse) {
        this.version = version;
        this.protocol = protocol;
        this.configuration =
                withoutRequired(block(response.message(/* provider */ 1).message(/* block */ 2)));
        this.resources = index(response.messages(/* resource_schemas */ 2));
        this.dataSources = index(response.messages(/* data_source_schemas */ 3));
        this.functions = index(response.messages(/* functions */ 7));
        this.identities = index(identityResponse.messages(/* identity_schemas */ 1));
        this.capabilities = response.message(/* server_capabilities */ 6);
    }

    private static SortedMap<String, ByteString> index(List<ProtoMessage> entries) {
        TreeMap<String, ByteString> byName = new TreeMap<>();
        entries.forEach(entry -> byName.put(entry.text(1), entry.bytes(2)));
        return byName;
    }

    boolean plansDestroy() {
        return capabilities.flag(1);
    }

    /** Returns whether a process works without having been asked for its schema. */
    boolean isOptional() {
        return capabilities.flag(2);
    }

    boolean movesState() {
        return capabilities.flag(3);
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public ValueSchema configuration() {
        return configuration;
    }

    @Override
    public SortedSet<String> typeNames(boolean data) {
        return new TreeSet<>((data ? dataSources : resources).keySet());
    }

    @Override
    public Optional<TypeSchema> type(String name, boolean data) {
        return Optional.ofNullable((data ? dataSources : resources).get(name))
                .map(bytes -> decoded.computeIfAbsent((data ? "data." : "") + name, _ -> {
                    ProtoMessage schema = ProtoMessage.parse(bytes);
                    return new TypeSchema(name, schema.number(/* version */ 1), block(schema.message(/* block */ 2)));
                }));
    }

    /** Returns the schema of a resource type's identity, if it has one. */
    Optional<TypeSchema> identity(String name) {
        return Optional.ofNullable(identities.get(name))
                .map(bytes -> decoded.computeIfAbsent("identity." + name, _ -> {
                    ProtoMessage schema = ProtoMessage.parse(bytes);
                    Map<String, ValueSchema> attributes = new TreeMap<>();
                    for (ProtoMessage attribute : schema.messages(/* identity_attributes */ 2)) {
                        attributes.put(
                                attribute.text(/* name */ 1),
                                parseType(attribute.text(/* type */ 2))
                                        .with(
                                                attribute.flag(/* required_for_import */ 3)
                                                        ? Trait.REQUIRED
                                                        : Trait.OPTIONAL));
                    }
                    return new TypeSchema(
                            name,
                            schema.number(/* version */ 1),
                            ValueSchema.object(attributes).with(Trait.NESTED));
                }));
    }

    @Override
    public Optional<FunctionSchema> function(String name) {
        return Optional.ofNullable(functions.get(name))
                .map(ProtoMessage::parse)
                .map(function -> new FunctionSchema(
                        name,
                        Stream.of(/* parameters */ 1, /* variadic_parameter */ 2)
                                .flatMap(field -> function.messages(field).stream())
                                .map(parameter -> new FunctionSchema.Parameter(
                                        parameter.text(/* name */ 1),
                                        parseType(parameter.text(/* type */ 2))
                                                .with(
                                                        parameter.flag(/* allow_null_value */ 3)
                                                                ? Trait.OPTIONAL
                                                                : Trait.REQUIRED)))
                                .toList(),
                        function.has(2),
                        parseType(function.message(/* return */ 3).text(/* type */ 1))));
    }

    private static ValueSchema parseType(String json) {
        return ValueSchema.ofType(JsonDecoder.decode(json));
    }

    private ValueSchema block(ProtoMessage block) {
        Map<String, ValueSchema> parts = attributes(block.messages(/* attributes */ 2));
        for (ProtoMessage nested : block.messages(/* block_types */ 3)) {
            ValueSchema inner = block(nested.message(/* block */ 2));
            parts.put(
                    nested.text(/* type_name */ 1),
                    nest(inner, nested.number(/* nesting */ 3))
                            .with(
                                    List.of(
                                            Trait.BLOCK,
                                            nested.flag(/* min_items */ 4) ? Trait.REQUIRED : Trait.OPTIONAL),
                                    inner.description()));
        }
        return ValueSchema.object(parts).with(List.of(Trait.NESTED), block.text(/* description */ 4));
    }

    private Map<String, ValueSchema> attributes(List<ProtoMessage> attributes) {
        Map<Trait, Integer> fields = Map.of(
                Trait.REQUIRED,
                4,
                Trait.OPTIONAL,
                5,
                Trait.COMPUTED,
                6,
                Trait.SENSITIVE,
                7,
                Trait.WRITE_ONLY,
                protocol == 5 ? 10 : 11);
        Map<String, ValueSchema> schemas = new TreeMap<>();
        for (ProtoMessage attribute : attributes) {
            ProtoMessage nested = attribute.message(/* nested_type */ 10);
            ValueSchema type = attribute.bytes(/* type */ 2).isEmpty()
                    ? nest(
                            ValueSchema.object(attributes(nested.messages(/* attributes */ 1)))
                                    .with(Trait.NESTED),
                            nested.number(/* nesting */ 3))
                    : parseType(attribute.text(2));
            List<Trait> traits = fields.entrySet().stream()
                    .filter(field -> attribute.flag(field.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            schemas.put(attribute.text(/* name */ 1), type.with(traits, attribute.text(/* description */ 3)));
        }
        return schemas;
    }

    private static ValueSchema nest(ValueSchema object, long nesting) {
        return switch ((int) nesting) {
            case 2 -> ValueSchema.of(Shape.LIST, object).with(Trait.NESTED);
            case 3 -> ValueSchema.of(Shape.SET, object).with(Trait.NESTED);
            case 4 -> ValueSchema.of(Shape.MAP, object).with(Trait.NESTED);
            case 5 -> object.with(Trait.GROUP);
            default -> object;
        };
    }

    /**
     * Leaves it to the provider to insist on its settings. One that an environment variable can supply is reported as required
     * only while that is unset, and the schema is cached.
     */
    private static ValueSchema withoutRequired(ValueSchema block) {
        TreeMap<String, ValueSchema> attributes = new TreeMap<>(block.attributes());
        attributes.replaceAll((_, attribute) -> attribute.is(Trait.BLOCK)
                ? attribute
                : new ValueSchema(
                        attribute.shape(),
                        attribute.attributes(),
                        attribute.elements(),
                        attribute.traits().stream()
                                .map(trait -> trait == Trait.REQUIRED ? Trait.OPTIONAL : trait)
                                .collect(Collectors.toSet()),
                        attribute.description()));
        return new ValueSchema(block.shape(), attributes, block.elements(), block.traits(), block.description());
    }
}
