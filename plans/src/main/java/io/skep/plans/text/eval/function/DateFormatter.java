package io.skep.plans.text.eval.function;

import io.skep.plans.hcl.codec.OperandException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats a timestamp in English according to a pattern such as {@code YYYY-MM-DD'T'hh:mm:ssZ}. Letters that are not
 * format specifiers are rejected.
 */
final class DateFormatter {

    private final String pattern;
    private final OffsetDateTime time;
    private final StringBuilder output = new StringBuilder();

    private DateFormatter(String pattern, OffsetDateTime time) {
        this.pattern = pattern;
        this.time = time;
    }

    static String format(String pattern, OffsetDateTime time) {
        return new DateFormatter(pattern, time).format();
    }

    private String format() {
        int position = 0;
        while (position < pattern.length()) {
            char c = pattern.charAt(position);
            int end = position + 1;
            if (pattern.startsWith("''", position)) {
                output.append('\'');
                end = position + 2;
            } else if (c == '\'') {
                end = appendQuoted(position);
            } else if (isLetter(c)) {
                while (end < pattern.length() && pattern.charAt(end) == c) {
                    end++;
                }
                output.append(formatSpecifier(pattern.substring(position, end)));
            } else {
                output.append(c);
            }
            position = end;
        }
        return output.toString();
    }

    private static boolean isLetter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    /** Appends text in single quotes literally and returns the position after it. Two single quotes stand for one. */
    private int appendQuoted(int start) {
        int position = start + 1;
        while (position < pattern.length()) {
            if (pattern.charAt(position) != '\'') {
                output.append(pattern.charAt(position));
                position++;
            } else if (pattern.startsWith("''", position)) {
                output.append('\'');
                position += 2;
            } else {
                return position + 1;
            }
        }
        throw OperandException.invalidArgument(0, "The format has an unclosed single quote.");
    }

    private String formatSpecifier(String specifier) {
        return switch (specifier) {
            case "MMMM", "MMM", "MM", "M", "EEEE", "EEE", "mm", "m", "ss", "s" -> formatAsJava(specifier);
            case "YYYY" -> formatAsJava("uuuu");
            case "YY" -> formatAsJava("uu");
            case "DD", "D", "HH", "H" -> formatAsJava(specifier.toLowerCase(Locale.ROOT));
            case "hh", "h" -> formatAsJava(specifier.toUpperCase(Locale.ROOT));
            case "AA" -> time.getHour() < 12 ? "AM" : "PM";
            case "aa" -> time.getHour() < 12 ? "am" : "pm";
            case "Z" -> formatAsJava("XXX");
            case "ZZZ" -> TimeFunctions.isUtc(time) ? "UTC" : formatAsJava("xx");
            case "ZZZZ" -> formatAsJava("xx");
            case "ZZZZZ" -> formatAsJava("xxx");
            default ->
                throw OperandException.invalidArgument(
                        0,
                        "\"" + specifier
                                + "\" is not a valid date format specifier. Put literal letters in single quotes.");
        };
    }

    private String formatAsJava(String javaPattern) {
        return DateTimeFormatter.ofPattern(javaPattern, Locale.ENGLISH).format(time);
    }
}
