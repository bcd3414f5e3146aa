package io.skep.plans.text.value;

import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import java.util.stream.Collectors;

/**
 * Prints values in HCL syntax. Sensitive values print as {@code (sensitive value)} and unknown values as {@code (known
 * after apply)}, so the output is safe to show anywhere.
 */
public final class ValuePrinter {

    private static final int MAX_SUMMARY_LENGTH = 60;

    private ValuePrinter() {}

    /** Prints the value on one line, such as {@code {a = 1, b = ["x"]}}. */
    public static String print(Value value) {
        return switch (value) {
            case Text(String text) -> quote(text);
            case Value.Numeric number -> number.plain();
            case Value.Bool(boolean bool) -> Boolean.toString(bool);
            case Value.Nothing _ -> "null";
            case Items(var items) ->
                items.stream().map(ValuePrinter::print).collect(Collectors.joining(", ", "[", "]"));
            case Value.Unique(var members) ->
                members.stream().map(ValuePrinter::quote).collect(Collectors.joining(", ", "toset([", "])"));
            case Entries(var entries) ->
                entries.entrySet().stream()
                        .map(entry -> printKey(entry.getKey()) + " = " + print(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case Later _ -> "(known after apply)";
            case Secret _, Masked _ -> "(sensitive value)";
        };
    }

    /**
     * Prints the value for a diagnostic. A long string is truncated, and a large collection is reduced to its type and
     * size.
     */
    public static String summarize(Value value) {
        if (value instanceof Text(String text) && text.length() > MAX_SUMMARY_LENGTH) {
            return quote(text.substring(0, MAX_SUMMARY_LENGTH)) + "...";
        }
        if (estimateSize(value, MAX_SUMMARY_LENGTH) > MAX_SUMMARY_LENGTH) {
            return describeSize(value);
        }
        String full = print(value);
        return full.length() <= MAX_SUMMARY_LENGTH + 2 || !(value instanceof Items || value instanceof Entries)
                ? full
                : describeSize(value);
    }

    /** Returns the type of the value for messages, such as {@code a string} or {@code a list}. */
    public static String describeType(Value value) {
        return switch (value) {
            case Text _ -> "a string";
            case Value.Numeric _ -> "a number";
            case Value.Bool _ -> "a bool";
            case Value.Nothing _ -> "null";
            case Items _ -> "a list";
            case Value.Unique _ -> "a set";
            case Entries _ -> "an object";
            case Later _ -> "a value known after apply";
            case Secret _, Masked _ -> "a sensitive value";
        };
    }

    /** Returns the string as a quoted and escaped HCL literal. */
    public static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int index = 0; index < text.length(); index++) {
            char c = text.charAt(index);
            boolean precedesBrace = index + 1 < text.length() && text.charAt(index + 1) == '{';
            switch (c) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                case '$' -> quoted.append(precedesBrace ? "$$" : "$");
                case '%' -> quoted.append(precedesBrace ? "%%" : "%");
                default -> {
                    if (Character.isISOControl(c)) {
                        quoted.append("\\u%04x".formatted((int) c));
                    } else {
                        quoted.append(c);
                    }
                }
            }
        }
        return quoted.append('"').toString();
    }

    /** Prints an object key, quoting it only if necessary. */
    public static String printKey(String key) {
        return isIdentifier(key) && !key.equals("for") ? key : quote(key);
    }

    /** Returns whether the text is a valid HCL identifier. */
    public static boolean isIdentifier(String text) {
        for (int index = 0; index < text.length(); index++) {
            char c = text.charAt(index);
            if (c != '-' && !Character.isUnicodeIdentifierPart(c)) {
                return false;
            }
        }
        return !text.isEmpty() && Character.isUnicodeIdentifierStart(text.charAt(0));
    }

    private static String describeSize(Value value) {
        return switch (value) {
            case Items(var items) -> "a list with " + Wording.count(items.size(), "element");
            case Value.Unique(var members) -> "a set with " + Wording.count(members.size(), "element");
            case Entries(var entries) -> "an object with " + Wording.count(entries.size(), "attribute");
            case Text _, Value.Numeric _, Value.Bool _, Value.Nothing _, Later _, Secret _, Masked _ -> print(value);
        };
    }

    /** Estimates the number of nested elements, stopping once it exceeds the limit so that huge values stay cheap. */
    private static int estimateSize(Value value, int limit) {
        int size = 1;
        for (Value part : Parts.of(value)) {
            size += estimateSize(part, limit - size);
            if (size > limit) {
                break;
            }
        }
        return size;
    }
}
