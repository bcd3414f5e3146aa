package io.skep.plans.text.value;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes values as expressions that skep evaluates to the same values, byte for byte. Whatever generates HCL writes text through this
 * class. {@link ValuePrinter} is for people: what it prints may be read back as another text.
 */
public final class HclLiterals {

    private static final String MARKER = "EOT";
    private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w-]*");

    private HclLiterals() {}

    /** Returns an expression on one line. Text that is not in Unicode NFC is encoded, because a quoted string is normalized. */
    public static String string(String text) {
        return isNormalized(text)
                ? ValuePrinter.quote(text)
                : "base64decode(\"" + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + "\")";
    }

    /** Returns a heredoc for a text of several lines, if one can hold it. A line break must follow, so it cannot stand in a list. */
    public static String stringOrHeredoc(String text) {
        boolean hasSeveralWholeLines = text.endsWith("\n") && text.indexOf('\n') < text.length() - 1;
        // A heredoc has no escapes, and editors and Git change a carriage return.
        boolean needsEscapes = text.chars().anyMatch(c -> Character.isISOControl(c) && c != '\n' && c != '\t');
        boolean holdsMarker = text.lines().map(String::strip).anyMatch(MARKER::equals);
        return hasSeveralWholeLines && !needsEscapes && !holdsMarker && isNormalized(text)
                ? "<<" + MARKER + "\n" + escapeSequences(text) + MARKER
                : string(text);
    }

    /** Returns the content of a string in a JSON or YAML topology, which is read as a template. */
    public static String template(String text) {
        return isNormalized(text) ? escapeSequences(text) : "${" + string(text) + "}";
    }

    /**
     * Returns an expression for a text that consists of parts.
     *
     * @param expressions the expression to write in place of a part, by the part's text
     */
    public static String interpolated(List<String> parts, Map<String, String> expressions) {
        if (!isNormalized(String.join("", parts))) {
            // A template is normalized as a whole, and a function's result is not.
            return parts.stream()
                    .filter(part -> !part.isEmpty())
                    .map(part -> expressions.getOrDefault(part, string(part)))
                    .collect(Collectors.joining(", ", "join(\"\", [", "])"));
        }
        return parts.stream()
                .map(part ->
                        expressions.containsKey(part) ? "${" + expressions.get(part) + "}" : betweenSequences(part))
                .collect(Collectors.joining("", "\"", "\""));
    }

    /** Escapes the literal text between two interpolations, without the surrounding quotes. */
    private static String betweenSequences(String text) {
        String quoted = ValuePrinter.quote(text);
        // Before an interpolation, a dollar sign would escape it.
        return quoted.substring(1, quoted.length() - 1).replaceFirst("\\$+\\z", "\\${\"$0\"}");
    }

    /** Returns the key of an entry in an object. */
    public static String key(String key) {
        if (NAME.matcher(key).matches() && !key.equals("for")) {
            return key;
        }
        return isNormalized(key) ? string(key) : "(" + string(key) + ")";
    }

    /** Returns what follows an object to select one of its entries, such as {@code .name} or {@code ["a b"]}. */
    public static String access(String key) {
        return NAME.matcher(key).matches() ? "." + key : "[" + string(key) + "]";
    }

    /**
     * Returns an expression on one line. An unknown value is written as its own expression.
     *
     * @throws IllegalArgumentException if the value holds a secret
     */
    public static String value(Value value) {
        return switch (value) {
            case Text(String text) -> string(text);
            case Value.Numeric _, Value.Bool _, Value.Nothing _ -> ValuePrinter.print(value);
            case Items(var items) -> items.stream().map(HclLiterals::value).collect(Collectors.joining(", ", "[", "]"));
            case Value.Unique(var members) ->
                members.stream().map(HclLiterals::string).collect(Collectors.joining(", ", "toset([", "])"));
            case Entries(var entries) ->
                entries.entrySet().stream()
                        .map(entry -> key(entry.getKey()) + " = " + value(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case Value.Later later -> later.source().expression();
            case Value.Secret _, Value.Masked _ -> throw new IllegalArgumentException("A secret is not written as HCL");
        };
    }

    private static boolean isNormalized(String text) {
        return Values.normalize(text).equals(text);
    }

    private static String escapeSequences(String text) {
        return text.replace("${", "$${").replace("%{", "%%{");
    }
}
