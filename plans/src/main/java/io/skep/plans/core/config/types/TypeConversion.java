package io.skep.plans.core.config.types;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Unification;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Converts the value of a variable to its declared type. */
public final class TypeConversion {

    /** The source expression of a secret that its conversion changed. Stored in plans and states. */
    public static final String CONVERSION = "skep::convert_variable(value, type)";

    /** The source expression of an unknown value that must be converted once it is known. Stored in plans and states. */
    public static final String LATE_CONVERSION = "skep::convert_input(value, type)";

    private final SourceRange range;

    private final boolean sensitive;

    private TypeConversion(SourceRange range, boolean sensitive) {
        this.sensitive = sensitive;
        this.range = range;
    }

    /**
     * Converts a value to a type. Object attributes that the type does not declare are dropped.
     *
     * @param sensitive whether error messages must omit the value's map keys
     * @throws EvaluationFailure if the value cannot be converted
     */
    public static Value convert(Value value, TypeConstraint type, String path, SourceRange range, boolean sensitive) {
        return new TypeConversion(range, sensitive).convertValue(value, type, path);
    }

    /** Converts a value that, if it is null, gives way to a default. */
    public static Value convert(
            Value value, TypeConstraint type, Value fallback, String path, SourceRange range, boolean sensitive) {
        return new TypeConversion(range, sensitive).convertOrDefault(value, type, fallback, path);
    }

    /** Performs the conversion that a {@link #CONVERSION} or {@link #LATE_CONVERSION} source describes. */
    public static Value repeat(Entries captured, TypeConstraint type, SourceRange range, boolean sensitive) {
        return convert(
                captured.get("value"),
                type,
                captured.get("default"),
                Values.textOf(captured, "name").orElse("value"),
                range,
                sensitive);
    }

    /**
     * Fails if an object in the value has an attribute that its type does not declare, which a conversion would drop.
     *
     * @param path names the value in the message
     */
    public static void rejectUndeclared(Value value, TypeConstraint type, String path, SourceRange range) {
        if (!(value instanceof Entries(var entries)) || entries.containsKey(AttributeConversion.RESOURCE_KEY)) {
            return;
        }
        entries.forEach((key, inner) -> {
            if (type instanceof TypeConstraint.MapOf(TypeConstraint element)) {
                rejectUndeclared(inner, element, path + "[" + ValuePrinter.quote(key) + "]", range);
            } else if (type instanceof TypeConstraint.ObjectOf(var members)) {
                TypeConstraint.Member member = members.get(key);
                if (member == null) {
                    throw new EvaluationFailure(List.of(Diagnostic.error(
                                    "Invalid value for variable", path + " has no attribute \"" + key + "\".", range)
                            .withHint("Its attributes are: " + String.join(", ", members.keySet()) + ".")
                            .suggesting(key, members.keySet())));
                }
                rejectUndeclared(inner, member.type(), path + "." + key, range);
            }
        });
    }

    private Value convertOrDefault(Value value, TypeConstraint type, Value fallback, String path) {
        if (value instanceof Later later && !later.origins().isEmpty()) {
            Outline given = later.outline();
            boolean hasDefault = !(fallback instanceof Nothing);
            boolean fits = type == TypeConstraint.Plain.ANY
                    || (type instanceof TypeConstraint.Plain
                            && given.example().getClass() == example(type).getClass());
            return fits && (given.notNull() || !hasDefault)
                    ? later
                    : deferred(later, type, fallback, path)
                            .with(new Outline(
                                    hasDefault && !given.notNull() ? example(type) : example(type, given),
                                    given.notNull() || hasDefault,
                                    given.planned(),
                                    convertedParts(given.sensitiveParts(), type, path)));
        }
        return Values.revealed(value) instanceof Nothing && !(fallback instanceof Nothing)
                ? fallback
                : convertValue(value, type, path);
    }

    private Value convertedParts(Value parts, TypeConstraint type, String path) {
        try {
            Value converted = convert(parts, type, path, range, true);
            return OpaqueValues.isUnknown(converted) ? Value.NOTHING : converted;
        } catch (EvaluationFailure _) {
            return Value.NOTHING; // It fails again once the whole value is known.
        }
    }

    private static Later deferred(Value value, TypeConstraint type, Value fallback, String path) {
        Entries inputs = Entries.NONE
                .with("value", value)
                .with("type", Values.text(sourceText(type)))
                .with("default", fallback)
                .with("name", Values.text(path));
        return new Later(new Value.Source(LATE_CONVERSION, inputs), OpaqueValues.origins(List.of(value)));
    }

    /** A list or a map keeps the length or the keys of the value that it is converted from. */
    private static Value example(TypeConstraint type, Outline given) {
        Optional<TypeConstraint> element = switch (type) {
            case TypeConstraint.ListOf list when given.example() instanceof Items -> Optional.of(list.element());
            case TypeConstraint.MapOf map when given.example() instanceof Entries -> Optional.of(map.element());
            default -> Optional.empty();
        };
        return element.flatMap(inner -> given.shape()
                        .map(shape -> OpaqueValues.mapElements(
                                shape, _ -> Outline.like(example(inner)).unknown())))
                .orElse(example(type));
    }

    /** Returns the {@link Outline#example} of a type. */
    private static Value example(TypeConstraint type) {
        return switch (type) {
            case TypeConstraint.Plain.STRING -> Values.text("");
            case TypeConstraint.Plain.NUMBER -> Values.number(0);
            case TypeConstraint.Plain.BOOL -> Values.bool(false);
            case TypeConstraint.Plain.ANY -> Value.NOTHING;
            case TypeConstraint.TupleOf _ -> Value.NOTHING;
            case TypeConstraint.ListOf(TypeConstraint element) -> new Items(List.of(example(element)));
            case TypeConstraint.SetOf(TypeConstraint element) -> new Items(List.of(example(element)));
            case TypeConstraint.MapOf(TypeConstraint element) -> Entries.of(Map.of("*", example(element)));
            case TypeConstraint.ObjectOf(var members) ->
                Entries.of(members.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                member -> example(member.getValue().type()))));
        };
    }

    private Value convertValue(Value value, TypeConstraint type, String path) {
        if (value instanceof Later later && !later.origins().isEmpty()) {
            return convertOrDefault(value, type, Value.NOTHING, path);
        }
        if (OpaqueValues.isUnknown(value) || value instanceof Nothing || type == TypeConstraint.Plain.ANY) {
            return value;
        }
        if (value instanceof Secret secret) {
            Value inner = convert(secret.inner(), type, path, range, true);
            Entries inputs = Entries.NONE.with("value", secret).with("type", Values.text(sourceText(type)));
            return new Secret(
                    inner, inner.equals(secret.inner()) ? secret.source() : new Value.Source(CONVERSION, inputs));
        }
        Value converted = switch (type) {
            case TypeConstraint.Plain plain -> convertPrimitive(value, plain, path);
            case TypeConstraint.ListOf(TypeConstraint element) -> new Items(convertItems(value, element, type, path));
            case TypeConstraint.SetOf(TypeConstraint element) -> toSet(convertItems(value, element, type, path), type);
            case TypeConstraint.MapOf(TypeConstraint element) -> convertMap(value, element, type, path);
            case TypeConstraint.TupleOf(List<TypeConstraint> elements) -> convertTuple(value, elements, type, path);
            case TypeConstraint.ObjectOf object -> convertObject(value, object, path);
        };
        if (converted instanceof Items || converted instanceof Entries) {
            // Each part would capture all the others.
            converted = OpaqueValues.leaves(converted)
                                    .filter(OpaqueValues.UNKNOWN::equals)
                                    .count()
                            > OpaqueValues.MAX_PARTS
                    ? OpaqueValues.UNKNOWN
                    : converted;
        }
        return OpaqueValues.origins(List.of(value)).isEmpty()
                ? converted
                : OpaqueValues.withPartsOf(() -> deferred(value, type, Value.NOTHING, path), converted);
    }

    /** Returns a type as it is declared, with the types and defaults of an object's attributes. */
    private static String sourceText(TypeConstraint type) {
        return switch (type) {
            case TypeConstraint.Plain plain -> plain.text();
            case TypeConstraint.ListOf(TypeConstraint element) -> "list(" + sourceText(element) + ")";
            case TypeConstraint.SetOf(TypeConstraint element) -> "set(" + sourceText(element) + ")";
            case TypeConstraint.MapOf(TypeConstraint element) -> "map(" + sourceText(element) + ")";
            case TypeConstraint.TupleOf(var elements) ->
                elements.stream().map(TypeConversion::sourceText).collect(Collectors.joining(", ", "tuple([", "])"));
            case TypeConstraint.ObjectOf(var members) ->
                members.entrySet().stream()
                        .map(member -> member.getKey() + " = " + sourceText(member.getValue()))
                        .collect(Collectors.joining(", ", "object({", "})"));
        };
    }

    private static String sourceText(TypeConstraint.Member member) {
        Value defaultValue = member.defaultValue();
        return defaultValue == null
                ? sourceText(member.type())
                : "optional(" + sourceText(member.type()) + ", " + ValuePrinter.print(defaultValue) + ")";
    }

    private Value convertPrimitive(Value value, TypeConstraint.Plain type, String path) {
        Optional<? extends Value> converted = switch (type) {
            case STRING -> Conversions.toText(value);
            case NUMBER -> Conversions.toNumber(value);
            case BOOL -> Conversions.toBool(value);
            case ANY -> Optional.of(value);
        };
        if (converted.isEmpty()) {
            throw typeMismatch(value, type, path);
        }
        return converted.get();
    }

    private List<Value> convertItems(Value value, TypeConstraint element, TypeConstraint type, String path) {
        List<Value> input = Conversions.toList(value).orElseThrow(() -> typeMismatch(value, type, path));
        List<Value> items = new ArrayList<>();
        for (Value item : input) {
            items.add(convertValue(item, element, path + "[" + items.size() + "]"));
        }
        return unify(items, element, path);
    }

    /** If the element type is {@code any}, converts the elements to a single type that fits all of them. */
    private List<Value> unify(List<Value> items, TypeConstraint element, String path) {
        return element == TypeConstraint.Plain.ANY
                ? Unification.unify(items)
                        .orElseThrow(() -> failure("All elements of \"" + path + "\" must have the same type."))
                : items;
    }

    /** Builds a set. A set of strings is kept sorted; any other set is a list without duplicates. */
    private static Value toSet(List<Value> items, TypeConstraint type) {
        // An unknown member may equal another, and decides their order.
        if (items.stream()
                .anyMatch(item -> item instanceof Later later
                        ? !later.origins().isEmpty()
                                && (items.size() > 1 || !later.outline().planned())
                        : !OpaqueValues.origins(List.of(item)).isEmpty()
                                && items.stream()
                                                .filter(other -> !Outline.differ(item, other))
                                                .count()
                                        > 1)) {
            return OpaqueValues.UNKNOWN.with(Outline.ofResult(example(type)));
        }
        if (!items.stream().allMatch(Text.class::isInstance)) {
            boolean allNumbers = items.stream().allMatch(Numeric.class::isInstance);
            return new Items(
                    allNumbers
                            ? items.stream()
                                    .distinct()
                                    .map(Numeric.class::cast)
                                    .sorted(Comparator.comparing(Numeric::number))
                                    .map(Value.class::cast)
                                    .toList()
                            : items.stream().distinct().toList());
        }
        TreeSet<String> members = new TreeSet<>();
        items.forEach(item -> Conversions.toText(item).ifPresent(text -> members.add(text.text())));
        return new Unique(members);
    }

    private Value convertMap(Value value, TypeConstraint element, TypeConstraint type, String path) {
        if (!(value instanceof Entries(var entries))) {
            throw typeMismatch(value, type, path);
        }
        TreeMap<String, Value> converted = new TreeMap<>();
        entries.forEach((key, entryValue) -> converted.put(
                key,
                convertValue(entryValue, element, path + "[" + (sensitive ? "..." : ValuePrinter.quote(key)) + "]")));
        return Parts.zip(List.copyOf(converted.keySet()), unify(List.copyOf(converted.values()), element, path));
    }

    private Value convertTuple(Value value, List<TypeConstraint> elements, TypeConstraint type, String path) {
        List<Value> input = Conversions.toList(value)
                .filter(items -> items.size() == elements.size())
                .orElseThrow(() -> typeMismatch(value, type, path));
        return Parts.mapItems(
                input, (index, item) -> convertValue(item, elements.get(index), path + "[" + index + "]"));
    }

    private Value convertObject(Value value, TypeConstraint.ObjectOf type, String path) {
        if (!(value instanceof Entries(var entries))) {
            throw typeMismatch(value, type, path);
        }
        TreeMap<String, Value> converted = new TreeMap<>();
        type.members().forEach((name, member) -> {
            Value input = entries.getOrDefault(name, Value.NOTHING);
            Value defaultValue = member.defaultValue();
            if (defaultValue == null && !entries.containsKey(name)) {
                throw failure("\"" + path + "\" requires the attribute \"" + name + "\".");
            }
            converted.put(
                    name,
                    convertOrDefault(
                            input,
                            member.type(),
                            Objects.requireNonNullElse(defaultValue, Value.NOTHING),
                            path + "." + name));
        });
        return new Entries(converted);
    }

    private EvaluationFailure typeMismatch(Value value, TypeConstraint type, String path) {
        return failure(
                "\"" + path + "\" must be " + type.text() + ", but is " + ValuePrinter.describeType(value) + ".");
    }

    private EvaluationFailure failure(String detail) {
        return new EvaluationFailure(List.of(Diagnostic.error("Invalid value for variable", detail, range)));
    }
}
