package io.skep.swarm.service.spec;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.Durations;
import io.skep.swarm.engineapi.document.ObservedValues;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Codecs for attributes that are a scalar, or a list or map of scalars, in the Engine API. */
enum ScalarCodec implements FieldCodec {
    /** A string. */
    TEXT,
    /** A string that the API encodes as base64. */
    BASE64,
    /** An integer. */
    NUMBER,
    /** File permissions: octal digits in the topology and a number in the API. */
    OCTAL,
    /** A CPU count, which the API expresses in billionths of a CPU. */
    CPUS,
    /** A boolean that the engine omits if it is false. */
    BOOLEAN,
    /** A boolean for which false differs from unset. */
    OPTIONAL_BOOLEAN,
    /** A duration, which the API expresses in nanoseconds. */
    NANOS,
    /** An ordered list of strings. */
    TEXTS,
    /** An ordered list of IP addresses. Docker Engine 29 returns each in its shortest form. */
    ADDRESSES,
    /** A list of strings whose order has no meaning. It is kept sorted. */
    SORTED_TEXTS,
    /** A map of strings. */
    MAP;

    private static final BigDecimal NANO_CPUS_PER_CPU = BigDecimal.valueOf(1_000_000_000L);

    @Override
    public void write(Entries block, String name, ObjectNode document, String field) {
        DocumentWriter writer = new DocumentWriter(block, document);
        switch (this) {
            case TEXT -> writer.text(name, field);
            case BASE64 ->
                Values.textOf(block, name)
                        .ifPresent(text -> document.put(
                                field, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
            case NUMBER -> writer.number(name, field);
            case OCTAL ->
                Values.textOf(block, name).ifPresent(digits -> document.put(field, Integer.parseInt(digits, 8)));
            case CPUS -> {
                if (block.get(name) instanceof Numeric cpus) {
                    document.put(
                            field, cpus.number().multiply(NANO_CPUS_PER_CPU).longValue());
                }
            }
            case BOOLEAN -> writer.bool(name, field);
            case OPTIONAL_BOOLEAN -> Values.boolOf(block, name).ifPresent(value -> document.put(field, value));
            case NANOS -> writer.nanos(name, field);
            case TEXTS -> writer.texts(name, field);
            case ADDRESSES ->
                DocumentWriter.putList(
                        document,
                        field,
                        spelledAs(ObservedValues.texts(document.path(field)), Values.textsOf(block, name)));
            case SORTED_TEXTS ->
                DocumentWriter.putList(
                        document,
                        field,
                        Values.textsOf(block, name).stream().sorted().toList());
            case MAP -> writer.map(name, field);
        }
    }

    @Override
    public Value read(JsonNode node, Entries reference, String name) {
        if (node.isMissingNode() && !reference.entries().containsKey(name)) {
            return Value.NOTHING;
        }
        return switch (this) {
            case TEXT -> node.isString() && !node.asString().isEmpty() ? Values.text(node.asString()) : Value.NOTHING;
            case BASE64 -> node.isString() ? decodeBase64(node.asString()) : Value.NOTHING;
            case NUMBER -> node.isNumber() ? Values.number(node.asLong()) : Value.NOTHING;
            case OCTAL -> node.isNumber() ? Values.text("%04o".formatted(node.asInt())) : Value.NOTHING;
            case CPUS ->
                node.isNumber()
                        ? new Numeric(BigDecimal.valueOf(node.asLong()).divide(NANO_CPUS_PER_CPU))
                        : Value.NOTHING;
            case BOOLEAN -> Values.bool(node.asBoolean(false));
            case OPTIONAL_BOOLEAN -> node.isBoolean() ? Values.bool(node.asBoolean()) : Value.NOTHING;
            case NANOS -> node.isNumber() ? Durations.toValue(node.asLong(), reference, name) : Value.NOTHING;
            case TEXTS -> Values.texts(ObservedValues.texts(node));
            case ADDRESSES -> Values.texts(spelledAs(Values.textsOf(reference, name), ObservedValues.texts(node)));
            case SORTED_TEXTS ->
                Values.texts(ObservedValues.texts(node).stream().sorted().toList());
            case MAP -> new ObservedValues().map(name, node).entries().get(name);
        };
    }

    /** Returns the addresses, each spelled as in the model if that has the same address. */
    private static List<String> spelledAs(List<String> model, List<String> addresses) {
        return addresses.stream()
                .map(address -> model.stream()
                        .filter(other -> !model.contains(address) && isSameAddress(address, other))
                        .findFirst()
                        .orElse(address))
                .toList();
    }

    private static boolean isSameAddress(String first, String second) {
        Optional<Cidr> address = Cidr.parseAddress(first);
        return address.isPresent() && address.equals(Cidr.parseAddress(second));
    }

    private static Value decodeBase64(String base64) {
        return Values.text(new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
    }
}
