package io.skep.plans.provider.object;

import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Nothing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules by which a host merges a configuration with a prior object, and compares a provider's answers. */
public final class ProposedValues {
    private ProposedValues() {}

    /** Returns the configuration with the prior value wherever a computed attribute is unset. */
    public static Value propose(ValueSchema schema, Value prior, Value config) {
        if (config instanceof Nothing) {
            boolean wasConfigured =
                    schema.is(Trait.OPTIONAL) && schema.is(Trait.NESTED) && hasConfiguredPart(schema, prior);
            return schema.is(Trait.COMPUTED) && !wasConfigured ? prior : config;
        }
        if (!schema.is(Trait.NESTED)) {
            return config;
        }
        if (schema.shape() != Shape.SET) {
            return schema.map(config, (key, inner, part) -> propose(inner, ValueSchema.part(prior, key), part));
        }
        List<Value> unpaired = new ArrayList<>(Conversions.toList(prior).orElse(List.of()));
        return schema.map(config, (_, inner, part) -> {
            Optional<Value> pair = unpaired.stream()
                    .filter(candidate -> couldResultFrom(inner, candidate, part))
                    .findFirst();
            pair.ifPresent(unpaired::remove);
            return propose(inner, pair.orElse(Value.NOTHING), part);
        });
    }

    private static boolean hasConfiguredPart(ValueSchema schema, Value value) {
        return schema.is(Trait.NESTED)
                && schema.keys(value).stream().anyMatch(key -> {
                    ValueSchema inner = schema.part(key).orElseThrow();
                    Value part = ValueSchema.part(value, key);
                    return (schema.shape() == Shape.OBJECT && !inner.is(Trait.COMPUTED) && !(part instanceof Nothing))
                            || hasConfiguredPart(inner, part);
                });
    }

    private static boolean couldResultFrom(ValueSchema schema, Value prior, Value config) {
        if (prior.equals(config) || (config instanceof Nothing && schema.is(Trait.COMPUTED))) {
            return true;
        }
        List<String> keys = schema.keys(prior);
        return schema.shape() != Shape.SET
                && !keys.isEmpty()
                && keys.equals(schema.keys(config))
                && keys.stream()
                        .allMatch(key -> couldResultFrom(
                                schema.part(key).orElseThrow(),
                                ValueSchema.part(prior, key),
                                ValueSchema.part(config, key)));
    }

    /** Returns all that is certain about an object without asking: the configuration, and unknown for what is computed. */
    public static Value assume(ValueSchema schema, Value config) {
        return config instanceof Nothing && schema.is(Trait.COMPUTED)
                ? OpaqueValues.UNKNOWN
                : schema.map(config, (_, inner, part) -> assume(inner, part));
    }

    /** Returns the path of a value that was known in {@code planned} and is something else in {@code actual}. */
    public static Optional<String> deviation(ValueSchema schema, Value planned, Value actual, String path) {
        if (planned instanceof Later || planned.equals(actual)) {
            return Optional.empty();
        }
        // Members of a set cannot be paired while they are unknown, and a dynamic value's type follows its unknown
        // parts.
        if (schema.shape() == Shape.SET || schema.shape() == Shape.DYNAMIC) {
            return Optional.of(path).filter(_ -> !OpaqueValues.containsUnknown(planned));
        }
        List<String> keys = schema.keys(planned);
        if (keys.isEmpty() || !keys.equals(schema.keys(actual))) {
            return Optional.of(path);
        }
        return keys.stream()
                .flatMap(key -> deviation(
                        schema.part(key).orElseThrow(),
                        ValueSchema.part(planned, key),
                        ValueSchema.part(actual, key),
                        ConfigValues.child(schema, path, key))
                        .stream())
                .findFirst();
    }

    /** Returns the paths that force replacement. A provider lists more: only those count that differ, or are write-only. */
    public static List<String> forcingReplacement(ValueSchema schema, Value prior, Reply planned) {
        return planned.replacePaths().stream()
                .flatMap(keys -> differing(schema, prior, planned.value(), keys, "").stream())
                .toList();
    }

    private static Optional<String> differing(
            ValueSchema schema, Value prior, Value planned, List<String> keys, String path) {
        Optional<ValueSchema> inner =
                keys.isEmpty() || schema.shape() == Shape.SET ? Optional.empty() : schema.part(keys.getFirst());
        if (inner.isEmpty()) {
            return Optional.of(path).filter(_ -> !prior.equals(planned) || schema.is(Trait.WRITE_ONLY));
        }
        String key = keys.getFirst();
        return differing(
                inner.get(),
                ValueSchema.part(prior, key),
                ValueSchema.part(planned, key),
                keys.subList(1, keys.size()),
                ConfigValues.child(schema, path, key));
    }

    /** Returns a result with null for anything that is still unknown, which cannot be stored. */
    public static Value withoutUnknown(ValueSchema schema, Value value) {
        return value instanceof Later
                ? schema.unset()
                : schema.map(value, (_, inner, part) -> withoutUnknown(inner, part));
    }
}
