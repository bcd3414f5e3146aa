package io.skep.plans.text.eval.function;

import io.skep.plans.hcl.codec.OperandException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.util.Locale;
import java.util.Optional;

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
        return formatDate(specifier)
                .or(() -> formatTime(specifier))
                .or(() -> formatZone(specifier))
                .orElseThrow(() -> OperandException.invalidArgument(
                        0,
                        "\"" + specifier
                                + "\" is not a valid date format specifier. Put literal letters in single quotes."));
    }

    private Optional<String> formatDate(String specifier) {
        return switch (specifier) {
            case "YYYY" -> Optional.of(zeroPad(time.getYear(), 4));
            case "YY" -> Optional.of(zeroPad(time.getYear() % 100, 2));
            case "MMMM" -> Optional.of(time.getMonth().getDisplayName(TextStyle.FULL, Locale.ENGLISH));
            case "MMM" ->
                Optional.of(time.getMonth()
                        .getDisplayName(TextStyle.FULL, Locale.ENGLISH)
                        .substring(0, 3));
            case "MM" -> Optional.of(zeroPad(time.getMonthValue(), 2));
            case "M" -> Optional.of(zeroPad(time.getMonthValue(), 1));
            case "DD" -> Optional.of(zeroPad(time.getDayOfMonth(), 2));
            case "D" -> Optional.of(zeroPad(time.getDayOfMonth(), 1));
            case "EEEE" -> Optional.of(time.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH));
            case "EEE" ->
                Optional.of(time.getDayOfWeek()
                        .getDisplayName(TextStyle.FULL, Locale.ENGLISH)
                        .substring(0, 3));
            default -> Optional.empty();
        };
    }

    private Optional<String> formatTime(String specifier) {
        int hour12 = time.getHour() % 12 == 0 ? 12 : time.getHour() % 12;
        String meridiem = time.getHour() < 12 ? "am" : "pm";
        return switch (specifier) {
            case "hh" -> Optional.of(zeroPad(time.getHour(), 2));
            case "h" -> Optional.of(zeroPad(time.getHour(), 1));
            case "HH" -> Optional.of(zeroPad(hour12, 2));
            case "H" -> Optional.of(zeroPad(hour12, 1));
            case "AA" -> Optional.of(meridiem.toUpperCase(Locale.ROOT));
            case "aa" -> Optional.of(meridiem);
            case "mm" -> Optional.of(zeroPad(time.getMinute(), 2));
            case "m" -> Optional.of(zeroPad(time.getMinute(), 1));
            case "ss" -> Optional.of(zeroPad(time.getSecond(), 2));
            case "s" -> Optional.of(zeroPad(time.getSecond(), 1));
            default -> Optional.empty();
        };
    }

    private Optional<String> formatZone(String specifier) {
        boolean utc = TimeFunctions.isUtc(time);
        return switch (specifier) {
            case "Z" -> Optional.of(formatOffset("XXX"));
            case "ZZZ" -> Optional.of(utc ? "UTC" : formatOffset("xx"));
            case "ZZZZ" -> Optional.of(formatOffset("xx"));
            case "ZZZZZ" -> Optional.of(formatOffset("xxx"));
            default -> Optional.empty();
        };
    }

    private String formatOffset(String offsetPattern) {
        return DateTimeFormatter.ofPattern(offsetPattern, Locale.ROOT).format(time);
    }

    private static String zeroPad(int number, int digits) {
        return String.format(Locale.ROOT, "%0" + digits + "d", number);
    }
}
