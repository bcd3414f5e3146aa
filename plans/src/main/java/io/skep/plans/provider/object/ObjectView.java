package io.skep.plans.provider.object;

import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.model.Difference;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows an object as plans print it and expressions read it. The protocol carries no marks, so this class decides what is
 * sensitive: what the schema says, each attribute that is given a secret, and then everything computed, into which a provider may
 * copy or hash it.
 *
 * @param specs what the block sets now and, if there is one, what it set before
 * @param earlier the outputs that the object has had so far
 */
public record ObjectView(ValueSchema schema, List<Entries> specs, Entries earlier) {

    public ObjectView(ValueSchema schema, List<Entries> specs) {
        this(schema, specs, Entries.NONE);
    }

    /** Returns a view in which what these outputs hide stays hidden while the object has it, unless the block sets it in clear. */
    public ObjectView after(Entries outputs) {
        return new ObjectView(schema, specs, outputs);
    }

    private boolean keepsSecret(String name, ValueSchema attribute, Value object) {
        return earlier.get(name) instanceof Value.Masked secret
                && StoredSecret.content(secret).equals(plain(attribute, ValueSchema.part(object, name)))
                && !StoredSecret.content(secret).equals(specs.getFirst().get(name));
    }

    /** Returns every attribute, with null for those that are not set. */
    public Entries of(Value object) {
        boolean derived = specs.stream().anyMatch(spec -> givesSecret(schema, spec));
        // A move from another type may have put a secret into any attribute.
        boolean moved = specs.stream()
                .flatMap(spec -> spec.entries().entrySet().stream())
                .anyMatch(given -> !schema.attributes().containsKey(given.getKey())
                        && OpaqueValues.containsSecret(given.getValue()));
        TreeMap<String, Value> view = new TreeMap<>();
        schema.attributes().forEach((name, attribute) -> {
            boolean hidden = moved || isHidden(name, derived) || keepsSecret(name, attribute, object);
            view.put(name, expose(attribute, ValueSchema.part(object, name), hidden, derived));
        });
        return new Entries(view);
    }

    /** Like {@link #of}, but a set with an unknown member is unknown: neither its size nor its order is certain. */
    public Entries forExpressions(Value planned) {
        Entries view = of(withUnknownSets(schema, planned));
        boolean derived = specs.stream().anyMatch(spec -> givesSecret(schema, spec));
        return Parts.mapEntries(view, (name, value) -> isHidden(name, derived) ? FutureSecrets.mark(value) : value);
    }

    private boolean isHidden(String name, boolean derived) {
        return specs.stream().anyMatch(spec -> OpaqueValues.containsSecret(spec.get(name)))
                || (derived
                        && schema.part(name).orElseThrow().is(Trait.COMPUTED)
                        && specs.getFirst().get(name) instanceof Nothing);
    }

    private static Value withUnknownSets(ValueSchema schema, Value value) {
        return schema.shape() == Shape.SET && OpaqueValues.containsUnknown(value)
                ? OpaqueValues.UNKNOWN
                : schema.map(value, (_, inner, part) -> withUnknownSets(inner, part));
    }

    /** Returns the attributes that are set, for a plan to print. */
    public Entries shown(Value object) {
        return (Entries) withoutEmpty(of(object));
    }

    /** Returns whether storing this object, or what it becomes once it is known, stores a secret. */
    public boolean needsEncryption(Value object) {
        return specs.stream().anyMatch(spec -> givesSecret(schema, spec) || StoredSecret.isIn(spec))
                || usesSensitive(schema, object);
    }

    /** Returns an object with null in place of each value that the schema calls sensitive. */
    public static Value withoutSensitive(ValueSchema schema, Value object) {
        if (!usesSensitive(schema, object)) {
            return object;
        }
        return schema.is(Trait.SENSITIVE)
                ? Value.NOTHING
                : schema.map(object, (_, inner, part) -> withoutSensitive(inner, part));
    }

    /** Returns a spec in which plain values of sensitive attributes are secrets. */
    public static Value markSensitive(ValueSchema schema, Value spec) {
        if (schema.is(Trait.SENSITIVE) || schema.is(Trait.WRITE_ONLY)) {
            return isEmpty(spec) || OpaqueValues.containsSecret(spec) || OpaqueValues.containsUnknown(spec)
                    ? spec
                    : StoredSecret.inSpec(spec);
        }
        if (!schema.is(Trait.NESTED)) {
            return spec;
        }
        // One block may stand for a list of them.
        return schema.is(Trait.BLOCK)
                        && spec instanceof Entries
                        && (schema.shape() == Shape.LIST || schema.shape() == Shape.SET)
                ? markSensitive(schema.elements().getFirst(), spec)
                : schema.map(spec, (_, inner, part) -> markSensitive(inner, part));
    }

    /** Returns the differences between two results of {@link #of}. Those that touch one of the paths force replacement. */
    public static List<Difference> differences(Entries before, Entries after, List<String> replacePaths) {
        List<Difference> differences = new ArrayList<>();
        compare(before, after, "", replacePaths, differences);
        return differences;
    }

    private static void compare(
            Value before, Value after, String path, List<String> replacePaths, List<Difference> differences) {
        if (before.equals(after)) {
            return;
        }
        if (before instanceof Entries old && after instanceof Entries next) {
            for (String key : new TreeSet<>(old.overlaidWith(next).entries().keySet())) {
                String child = path.isEmpty()
                        ? key
                        : key.matches("[\\w-]+") ? path + "." + key : path + "[" + ValuePrinter.quote(key) + "]";
                compare(old.get(key), next.get(key), child, replacePaths, differences);
            }
        } else if (before instanceof Items(var old)
                && after instanceof Items(var next)
                && old.size() == next.size()
                && old.getFirst() instanceof Entries) {
            for (int index = 0; index < old.size(); index++) {
                compare(old.get(index), next.get(index), path + "[" + index + "]", replacePaths, differences);
            }
        } else {
            boolean forces = replacePaths.stream()
                    .map(other -> other.replaceAll("\\[\"([\\w-]+)\"]", ".$1"))
                    .anyMatch(other -> IgnoreChanges.isWithin(path, other) || IgnoreChanges.isWithin(other, path));
            differences.add(new Difference(path, withoutEmpty(before), withoutEmpty(after), forces));
        }
    }

    private static Value expose(ValueSchema schema, Value value, boolean hidden, boolean derived) {
        if (hidden || schema.is(Trait.SENSITIVE) || (derived && schema.isReadOnly())) {
            Value plain = plain(schema, value, (inner, part) -> plain(inner, part));
            return OpaqueValues.containsUnknown(plain)
                    ? unknown(schema)
                    : isEmpty(plain) ? plain : StoredSecret.of(plain);
        }
        return plain(schema, value, (inner, part) -> expose(inner, part, false, derived));
    }

    private static Value unknown(ValueSchema schema) {
        return OpaqueValues.UNKNOWN.with(outline(schema));
    }

    /** Returns what a schema tells about a value. Some schemas are vast, so it stops at a depth. */
    public static Outline outline(ValueSchema schema) {
        return Outline.like(example(schema, 3));
    }

    private static Value example(ValueSchema schema, int depth) {
        return switch (depth == 0 ? Shape.DYNAMIC : schema.shape()) {
            case STRING -> Values.text("");
            case NUMBER -> Values.number(0);
            case BOOL -> Values.bool(false);
            case LIST, SET -> new Items(List.of(example(schema.elements().getFirst(), depth - 1)));
            case MAP -> Entries.of(Map.of("*", example(schema.elements().getFirst(), depth - 1)));
            case OBJECT ->
                Entries.of(schema.attributes().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, attribute -> example(attribute.getValue(), depth - 1))));
            case DYNAMIC, TUPLE -> Value.NOTHING;
        };
    }

    private static Value plain(ValueSchema schema, Value value) {
        return plain(schema, value, ObjectView::plain);
    }

    /** Converts one level of a value to the form that expressions expect. */
    private static Value plain(ValueSchema schema, Value value, BiFunction<ValueSchema, Value, Value> parts) {
        if (value instanceof Later later) {
            return schema.shape() == Shape.DYNAMIC ? later.outline().unknown() : unknown(schema);
        }
        if (schema.shape() == Shape.DYNAMIC && value instanceof Entries typed) {
            return plain(ValueSchema.ofType(typed.get("type")), typed.get("value"), parts);
        }
        Map<String, Value> mapped = new LinkedHashMap<>();
        schema.keys(value)
                .forEach(key ->
                        mapped.put(key, parts.apply(schema.part(key).orElseThrow(), ValueSchema.part(value, key))));
        if (!(value instanceof Items)) {
            return value instanceof Entries ? Entries.of(mapped) : value;
        }
        List<Value> elements = new ArrayList<>(mapped.values());
        if (schema.shape() == Shape.SET && elements.stream().allMatch(Numeric.class::isInstance)) {
            elements.sort(Comparator.comparing(element -> ((Numeric) element).number()));
        }
        Items items = new Items(elements);
        return schema.shape() == Shape.SET
                        && schema.elements().getFirst().shape() == Shape.STRING
                        && items.items().stream().allMatch(Text.class::isInstance)
                ? new Unique(new TreeSet<>(OpaqueValues.texts(items).toList()))
                : items;
    }

    private static boolean givesSecret(ValueSchema schema, Value spec) {
        List<String> keys = schema.is(Trait.NESTED) ? schema.keys(spec) : List.of();
        return !schema.is(Trait.WRITE_ONLY)
                && (keys.isEmpty()
                        ? StoredSecret.isGuessable(spec)
                        : keys.stream()
                                .anyMatch(key ->
                                        givesSecret(schema.part(key).orElseThrow(), ValueSchema.part(spec, key))));
    }

    private static boolean usesSensitive(ValueSchema schema, Value value) {
        if (schema.is(Trait.WRITE_ONLY) || isEmpty(value)) {
            return false;
        }
        if (value instanceof Later) {
            return schema.is(Trait.SENSITIVE)
                    || Stream.concat(schema.attributes().values().stream(), schema.elements().stream())
                            .anyMatch(inner -> usesSensitive(inner, value));
        }
        return schema.is(Trait.SENSITIVE)
                || schema.keys(value).stream()
                        .anyMatch(key -> usesSensitive(schema.part(key).orElseThrow(), ValueSchema.part(value, key)));
    }

    /** Leaves out the attributes that are null or an empty collection, at any depth. */
    public static Value withoutEmpty(Value value) {
        Value mapped = OpaqueValues.mapElements(value, ObjectView::withoutEmpty);
        if (!(mapped instanceof Entries entries)) {
            return mapped;
        }
        return Parts.withoutValues(entries, part -> !(part instanceof Text) && isEmpty(part));
    }

    private static boolean isEmpty(Value value) {
        return value.equals(Values.text("")) || OpaqueValues.leaves(value).allMatch(Nothing.class::isInstance);
    }
}
