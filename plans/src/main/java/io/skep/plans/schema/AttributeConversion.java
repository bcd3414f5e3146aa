package io.skep.plans.schema;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts an attribute value to the canonical form of its type, or reports what was expected and what was found. An
 * unknown value is converted once it is known. A sensitive value is converted and stays sensitive, and error messages
 * never show it.
 */
public final class AttributeConversion {

    /** The key under which a resource reference carries its address, so that its kind can be checked. */
    public static final String RESOURCE_KEY = "resource";

    /**
     * The source expression of a secret whose value was changed by conversion, such as "1g" to a
     * number of bytes. Plans and states store a secret's source instead of its value, so the source
     * must include the conversion. {@link #repeat} evaluates it.
     */
    public static final String CONVERSION = "skep::convert_attribute(value, type)";

    /**
     * The source expression of an unknown value that must be converted once it is known. Plans and
     * states store it, and {@link #finish} evaluates it.
     */
    public static final String LATE_CONVERSION = "skep::convert_unknown(value, type)";

    private static final Pattern MODULE_PREFIX =
            Pattern.compile("^(?:module\\.[\\w-]+(?:\\[(?:\"(?:[^\"\\\\]|\\\\.)*\"|\\d+)])?\\.)+");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?) ?([kmgtp]?)(?:i?b)?");
    private static final String SIZE_UNITS = "kmgtp";
    private static final BigDecimal SIZE_UNIT_FACTOR = BigDecimal.valueOf(1024);

    private final SourceRange range;
    private final boolean mayQuoteValues;
    private final Diagnostics diagnostics;

    private AttributeConversion(SourceRange range, boolean mayQuoteValues, Diagnostics diagnostics) {
        this.range = range;
        this.mayQuoteValues = mayQuoteValues;
        this.diagnostics = diagnostics;
    }

    /**
     * Converts a value. If it does not match the type, adds the errors to the diagnostics and returns empty.
     *
     * @param path the name of the value in messages, such as {@code update.delay}
     * @param range the location of the value in the source file
     */
    public static Optional<Value> convert(
            Value value, Type type, String path, SourceRange range, Diagnostics diagnostics) {
        return new AttributeConversion(range, /* mayQuoteValues= */ true, diagnostics).convertValue(value, type, path);
    }

    /** Returns the error for an attribute that was given a sensitive value, but cannot take one. */
    public static Diagnostic sensitiveNotAllowed(String path, SourceRange range) {
        return Diagnostic.error(
                        "Sensitive value not allowed",
                        "\"" + path + "\" cannot be sensitive, because plans and states show it.",
                        range)
                .withHint("If the value is no secret, wrap it in nonsensitive(...).");
    }

    /** Repeats the conversion that a {@link #CONVERSION} source describes, given its captured values. */
    public static Optional<Value> repeat(Entries captured, SourceRange range) {
        return convert(
                OpaqueValues.reveal(captured.get("value")),
                parseType(Values.textOf(captured, "type").orElseThrow()),
                /* path= */ "",
                range,
                new Diagnostics());
    }

    /** Performs the conversion that a {@link #LATE_CONVERSION} source describes. A null value leaves the attribute unset. */
    public static Optional<Value> finish(Entries captured, SourceRange range, Diagnostics diagnostics) {
        Value value = captured.get("value");
        Type type = parseType(Values.textOf(captured, "type").orElseThrow());
        if (captured.get("choices") instanceof Items choices) {
            type = new Type.OneOf(OpaqueValues.texts(choices).toList());
        } else if (captured.get("pattern") instanceof Value.Text(String pattern)) {
            type = new Type.Form(pattern, Values.textOf(captured, "expected").orElseThrow());
        }
        if (value instanceof Items && OpaqueValues.containsUnknown(value)) {
            // Converting may sort the list, so it must wait until every element is known.
            return Optional.of(deferred(value, type));
        }
        return Values.revealed(value) instanceof Value.Nothing
                ? Optional.of(Value.NOTHING)
                : convert(value, type, "the value", range, diagnostics);
    }

    /** Wraps an unknown value in an expression that converts it to the type once it is known. */
    private static Value deferred(Value value, Type type) {
        Entries captured = Entries.NONE.with("value", value).with("type", Values.text(formatType(type)));
        if (type instanceof Type.OneOf(List<String> choices)) {
            captured = captured.with("choices", Values.texts(choices));
        } else if (type instanceof Type.Form(String pattern, String expected)) {
            captured = captured.with("pattern", Values.text(pattern)).with("expected", Values.text(expected));
        }
        return new Value.Later(new Value.Source(LATE_CONVERSION, captured), OpaqueValues.origins(List.of(value)));
    }

    /**
     * Returns whether an unknown value must be converted once it is known. It need not be if it
     * already has an acceptable type. Nor if it has no origins: it then stands for an unset
     * variable, and never becomes known.
     */
    private static boolean needsConversion(Value.Later later, Type type) {
        return !later.origins().isEmpty()
                && !(type instanceof Type.Anything)
                && !(type instanceof Type.Text && later.outline().example() instanceof Value.Text);
    }

    private static Value.Source conversionSource(Secret secret, Type type) {
        return new Value.Source(
                CONVERSION, Entries.NONE.with("value", secret).with("type", Values.text(formatType(type))));
    }

    /**
     * Encodes a type as text for a source expression, such as {@code map list size}. The text omits
     * restrictions that only reject values, such as a list of choices. {@link #parseType} decodes
     * it.
     */
    private static String formatType(Type type) {
        return switch (type) {
            case Type.Text _, Type.OneOf _, Type.Form _, Type.Reference _ -> "string";
            case Type.Number _ -> "number";
            case Type.Bool _ -> "bool";
            case Type.Duration _ -> "duration";
            case Type.Size _ -> "size";
            case Type.ListOf(Type element, boolean ordered) -> (ordered ? "list " : "set ") + formatType(element);
            case Type.MapOf(Type element, boolean _) -> "map " + formatType(element);
            case Type.Anything _ -> "any";
        };
    }

    private static Type parseType(String text) {
        String[] words = text.split(" ", 2);
        return switch (words[0]) {
            case "string" -> new Type.Text();
            case "number" -> new Type.Number(/* whole= */ false);
            case "bool" -> new Type.Bool();
            case "duration" -> new Type.Duration();
            case "size" -> new Type.Size();
            case "list", "set" -> new Type.ListOf(parseType(words[1]), words[0].equals("list"));
            case "map" -> new Type.MapOf(parseType(words[1]), /* shared= */ false);
            default -> new Type.Anything();
        };
    }

    private Optional<Value> convertValue(Value value, Type type, String path) {
        boolean isReference = (type instanceof Type.ListOf list ? list.element() : type) instanceof Type.Reference;
        if (isReference
                && value instanceof Value.Later later
                && OpaqueValues.containsSecret(later.source().captured())) {
            diagnostics.add(sensitiveNotAllowed(path, range));
            return Optional.empty();
        }
        if (value instanceof Value.Later later && !isReference && needsConversion(later, type)) {
            return Optional.of(deferred(later, type));
        }
        if (OpaqueValues.isUnknown(value)) {
            return Optional.of(value);
        }
        // Convert the secret's content. If that changes the content, record the conversion in the
        // secret's source.
        if (value instanceof Secret secret) {
            return new AttributeConversion(range, /* mayQuoteValues= */ false, diagnostics)
                    .convertValue(secret.inner(), type, path)
                    .map(inner -> new Secret(
                            inner, inner.equals(secret.inner()) ? secret.source() : conversionSource(secret, type)));
        }
        return switch (type) {
            case Type.Text _ ->
                Conversions.toText(value)
                        .<Value>map(text -> text)
                        .or(() -> reportMismatch(type, path, "a string", value));
            case Type.Number number -> convertNumber(value, number, path);
            case Type.Bool _ ->
                Conversions.toBool(value)
                        .<Value>map(bool -> bool)
                        .or(() -> reportMismatch(type, path, "true or false", value));
            case Type.OneOf(List<String> choices) -> convertOneOf(value, choices, path);
            case Type.Form(String pattern, String expected) ->
                Conversions.toText(value)
                        .filter(text -> Pattern.matches(pattern, text.text()))
                        .<Value>map(text -> text)
                        .or(() -> reportMismatch(type, path, expected, value));
            case Type.Duration _ ->
                Conversions.toText(value)
                        .flatMap(text -> DurationSyntax.canonical(text.text()))
                        .<Value>map(Value.Text::new)
                        .or(() -> reportMismatch(
                                type, path, "a duration such as \"10s\", \"1m30s\" or \"500ms\"", value));
            case Type.Size _ ->
                Conversions.toText(value)
                        .flatMap(text -> parseSize(text.text()))
                        .<Value>map(Value.Numeric::new)
                        .or(() -> reportMismatch(
                                type, path, "a size such as \"512m\", \"2g\" or a number of bytes", value));
            case Type.Reference(String kind) -> convertReference(value, kind, path);
            case Type.ListOf(Type element, boolean ordered) -> convertList(value, element, ordered, path);
            case Type.MapOf(Type element, boolean _) -> convertMap(value, element, path);
            case Type.Anything _ -> Optional.of(value);
        };
    }

    private Optional<Value> convertNumber(Value value, Type.Number type, String path) {
        boolean whole = type.whole();
        Optional<Value.Numeric> number = Conversions.toNumber(value);
        if (number.isEmpty()) {
            return reportMismatch(type, path, whole ? "a whole number" : "a number", value);
        }
        // Reject only fractions. A number without decimal places is whole, however large it is.
        return whole && number.get().whole().isEmpty() && number.get().number().scale() > 0
                ? reportMismatch(type, path, "a whole number", value)
                : Optional.of(number.get());
    }

    private Optional<Value> convertOneOf(Value value, List<String> choices, String path) {
        Optional<Value.Text> text = Conversions.toText(value);
        if (text.isPresent() && choices.contains(text.get().text())) {
            return Optional.of(text.get());
        }
        String expected = choices.stream()
                .map(ValuePrinter::quote)
                .reduce((left, right) -> left + ", " + right)
                .orElse("");
        return reportMismatch(new Type.OneOf(choices), path, "one of " + expected, value);
    }

    private Optional<Value> convertReference(Value value, String kind, String path) {
        String expected = "a " + kind + " reference (" + kind + ".NAME) or name";
        if (value instanceof Entries entries && entries.entries().containsKey(RESOURCE_KEY)) {
            String resource = entries.get(RESOURCE_KEY) instanceof Value.Text(String text) ? text : "";
            String localAddress = MODULE_PREFIX.matcher(resource).replaceFirst("");
            if (!localAddress.startsWith(kind + ".")) {
                diagnostics.add(Diagnostic.error(
                        "Wrong kind of reference",
                        "\"" + path + "\" must be " + expected + (mayQuoteValues ? ", but it is " + resource : "")
                                + ".",
                        range));
                return Optional.empty();
            }
            // In the root module, the canonical form omits the kind. Inside a module, it is the
            // full address.
            return Optional.of(new Value.Text(
                    localAddress.equals(resource) ? localAddress.substring(kind.length() + 1) : resource));
        }
        return value instanceof Value.Text
                ? Optional.of(value)
                : reportMismatch(new Type.Reference(kind), path, expected, value);
    }

    private Optional<Value> convertList(Value value, Type element, boolean ordered, String path) {
        Optional<List<Value>> items = Conversions.toList(value);
        if (items.isEmpty()) {
            return reportMismatch(new Type.ListOf(element, ordered), path, "a list", value);
        }
        List<Value> converted = new ArrayList<>();
        for (int index = 0; index < items.get().size(); index++) {
            Value item = items.get().get(index);
            convertValue(item, element, path + "[" + index + "]").ifPresent(converted::add);
        }
        if (converted.size() < items.get().size()) {
            return Optional.empty();
        }
        return Optional.of(new Items(
                ordered
                        ? converted
                        : converted.stream()
                                .distinct()
                                .sorted(Comparator.comparing(ValuePrinter::print))
                                .toList()));
    }

    /** Converts a map, dropping keys whose value is null. */
    private Optional<Value> convertMap(Value value, Type element, String path) {
        if (!(value instanceof Entries entries)) {
            return reportMismatch(new Type.MapOf(element, /* shared= */ false), path, "a map", value);
        }
        TreeMap<String, Value> converted = new TreeMap<>();
        boolean allValid = true;
        for (var entry : entries.entries().entrySet()) {
            if (Values.revealed(entry.getValue()) instanceof Value.Nothing) {
                continue;
            }
            Optional<Value> convertedValue = convertValue(
                    entry.getValue(),
                    element,
                    path + "[" + (mayQuoteValues ? ValuePrinter.quote(entry.getKey()) : "...") + "]");
            convertedValue.ifPresent(inner -> converted.put(entry.getKey(), inner));
            allValid &= convertedValue.isPresent();
        }
        return allValid ? Optional.of(new Entries(converted)) : Optional.empty();
    }

    private Optional<Value> reportMismatch(Type type, String path, String expected, Value actual) {
        Diagnostic error = Diagnostic.error(
                "Wrong type of value",
                "\"" + path + "\" must be " + expected + ", but it is " + describe(actual) + ".",
                range);
        Optional<String> hint = mayQuoteValues && !OpaqueValues.containsSecret(actual)
                ? ValueHints.forMismatch(type, path, actual)
                : Optional.empty();
        diagnostics.add(hint.map(error::withHint).orElse(error));
        return Optional.empty();
    }

    private String describe(Value actual) {
        if (!mayQuoteValues) {
            return "a sensitive value that does not meet this requirement";
        }
        return switch (actual) {
            case Value.Text _, Value.Numeric _, Value.Bool _ ->
                ValuePrinter.describeType(actual) + ", " + ValuePrinter.summarize(actual);
            case Value.Nothing _, Items _, Value.Unique _, Entries _, Value.Later _, Secret _, Value.Masked _ ->
                ValuePrinter.describeType(actual);
        };
    }

    /**
     * Parses a size in Docker's syntax, such as {@code 512m} or {@code 1.5GiB}, whose units are powers of 1024. Returns
     * the number of whole bytes, or empty if the text is not a size or the result does not fit in a long.
     */
    private static Optional<BigDecimal> parseSize(String text) {
        Matcher matcher = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int power = matcher.group(2).isEmpty() ? 0 : SIZE_UNITS.indexOf(matcher.group(2)) + 1;
        BigDecimal bytes = new BigDecimal(matcher.group(1))
                .multiply(SIZE_UNIT_FACTOR.pow(power))
                .setScale(0, RoundingMode.DOWN);
        return bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0 ? Optional.of(bytes) : Optional.empty();
    }
}
