package io.skep.plans.provider.object;

import io.skep.plans.failure.UserError;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Converts what a block sets to the value that a provider receives. */
public final class ConfigValues {
    private ConfigValues() {}

    /**
     * Returns a conforming value, with secrets revealed.
     *
     * @throws UserError if a part does not fit the schema; the message quotes no value
     */
    public static Value convert(ValueSchema schema, Value given, String path) {
        Value value = Values.revealed(given);
        if (OpaqueValues.isUnknown(value)) {
            // Where any type is allowed, only the value tells which it is.
            return schema.shape() == Shape.DYNAMIC ? Outline.of(value).unknown() : OpaqueValues.UNKNOWN;
        }
        if (value instanceof Nothing) {
            if (schema.is(Trait.REQUIRED)) {
                throw new UserError("\"" + path + "\" is required.");
            }
            return schema.unset();
        }
        // A dynamic block yields a list, also for a block that can appear only once.
        if (schema.is(Trait.BLOCK) && schema.shape() == Shape.OBJECT && value instanceof Items(var blocks)) {
            if (blocks.size() > 1) {
                throw new UserError("There can be only one \"" + path + "\" block.");
            }
            return convert(schema, ValueSchema.part(value, "0"), path);
        }
        Optional<? extends Value> converted = switch (schema.shape()) {
            case STRING -> Conversions.toText(value);
            case NUMBER -> Conversions.toNumber(value);
            case BOOL -> Conversions.toBool(value);
            case DYNAMIC -> Optional.of(dynamic(OpaqueValues.reveal(value), path));
            case MAP, OBJECT ->
                Optional.of(value)
                        .filter(Entries.class::isInstance)
                        .map(entries -> convertParts(schema, entries, path));
            // YAML and JSON write a single block as an object.
            case LIST, SET, TUPLE ->
                (schema.is(Trait.BLOCK) && value instanceof Entries
                                ? Optional.of(List.of(value))
                                : Conversions.toList(value))
                        .filter(items -> schema.shape() != Shape.TUPLE
                                || items.size() == schema.elements().size())
                        .map(items -> convertParts(schema, new Items(items), path));
        };
        if (converted.isEmpty()) {
            throw new UserError(
                    "\"" + path + "\" must be of type " + schema.shape().name().toLowerCase(Locale.ROOT)
                            + ", but it is " + ValuePrinter.describeType(value) + ".");
        }
        return converted.get();
    }

    private static Value convertParts(ValueSchema schema, Value value, String path) {
        if (schema.shape() == Shape.OBJECT) {
            ((Entries) value).entries().forEach((name, part) -> {
                ValueSchema attribute = schema.attributes().get(name);
                if (attribute == null && schema.is(Trait.NESTED)) {
                    throw new UserError("There is no attribute \"" + child(schema, path, name) + "\"."
                            + NameSuggester.hint(name, schema.attributes().keySet())
                                    .map(hint -> " " + hint)
                                    .orElse(""));
                }
                if (attribute != null && attribute.isReadOnly() && !(part instanceof Nothing)) {
                    throw new UserError("\"" + child(schema, path, name) + "\" is read-only: the provider sets it.");
                }
            });
        }
        return schema.map(value, (key, inner, part) -> convert(inner, part, child(schema, path, key)));
    }

    /** Returns the path of a part, as a {@link Difference} spells it. */
    static String child(ValueSchema parent, String path, String key) {
        if (parent.shape() == Shape.OBJECT) {
            return path.isEmpty() ? key : path + "." + key;
        }
        return path + "[" + (parent.shape() == Shape.MAP ? ValuePrinter.quote(key) : key) + "]";
    }

    private static Value dynamic(Value value, String path) {
        Value type = typeOf(value);
        return Entries.of(Map.of("type", type, "value", convert(ValueSchema.ofType(type), value, path)));
    }

    private static Value typeOf(Value value) {
        return switch (value) {
            case Text _ -> Values.text("string");
            case Numeric _ -> Values.text("number");
            case Bool _ -> Values.text("bool");
            case Unique _ -> Values.texts(List.of("set", "string"));
            case Items _, Entries _ ->
                new Items(List.of(
                        Values.text(value instanceof Items ? "tuple" : "object"),
                        OpaqueValues.mapElements(value, ConfigValues::typeOf)));
            case Nothing _, Later _, Secret _, Masked _ -> Values.text("dynamic");
        };
    }

    /**
     * Implements {@code ignore_changes}: returns the configuration with the prior value at each path.
     *
     * @param paths each as its keys from the top; an empty one ignores everything
     */
    public static Value ignoring(ValueSchema schema, Value config, Value prior, List<List<String>> paths) {
        return paths.isEmpty() ? config : configurable(schema, restoring(schema, config, prior, paths));
    }

    /** Returns a value with the prior one at each path. A path through a block or list element that is new has no effect. */
    public static Value restoring(ValueSchema schema, Value config, Value prior, List<List<String>> paths) {
        if (paths.contains(List.of())) {
            return prior;
        }
        if (paths.isEmpty() || schema.shape() == Shape.SET) {
            return config;
        }
        if (schema.shape() == Shape.MAP && !(config instanceof Later)) {
            Entries result = config instanceof Entries entries ? entries : Entries.NONE;
            for (List<String> path : paths) {
                String key = path.getFirst();
                result = result.with(
                        key, ignoringPart(schema.elements().getFirst(), key, result.get(key), prior, paths));
            }
            return result.entries().isEmpty() && config instanceof Nothing ? config : result;
        }
        List<String> existing = schema.keys(prior);
        return schema.map(
                config,
                (key, inner, part) -> existing.contains(key) ? ignoringPart(inner, key, part, prior, paths) : part);
    }

    private static Value ignoringPart(
            ValueSchema schema, String key, Value part, Value priorParent, List<List<String>> paths) {
        return restoring(
                schema,
                part,
                ValueSchema.part(priorParent, key),
                paths.stream()
                        .filter(path -> path.getFirst().equals(key))
                        .map(path -> path.subList(1, path.size()))
                        .toList());
    }

    /** Returns an object without what only the provider sets. */
    static Value configurable(ValueSchema schema, Value value) {
        return schema.isReadOnly() ? Value.NOTHING : schema.map(value, (_, inner, part) -> configurable(inner, part));
    }
}
