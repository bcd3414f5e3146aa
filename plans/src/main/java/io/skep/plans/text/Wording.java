package io.skep.plans.text;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Words counts and long lists the same way in every message. */
public final class Wording {
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB");
    private static final List<String> BINARY_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");
    private static final int MAX_ERROR_OUTPUT = 2000;

    private Wording() {}

    /** Returns a count with a noun whose plural ends in "s": {@code 1 host}, {@code 2 hosts}. */
    public static String count(long count, String noun) {
        return count + " " + plural(count, noun);
    }

    /** Returns the noun alone, in the plural unless the count is 1. */
    public static String plural(long count, String noun) {
        return count == 1 ? noun : noun.replaceFirst("(?<=[^aeiou])y$", "ie") + "s";
    }

    /** Lists at most {@code limit} items, and counts the rest: {@code a, b and 3 more}. */
    public static String list(Collection<?> items, int limit) {
        return list(items, limit, ", ");
    }

    /** Like {@link #list(Collection, int)}, with another separator than a comma. */
    public static String list(Collection<?> items, int limit, String separator) {
        StringJoiner listed = new StringJoiner(separator);
        for (Object item : items.stream().limit(limit).toList()) {
            listed.add(item.toString());
        }
        return items.size() > limit ? listed + " and " + (items.size() - limit) + " more" : listed.toString();
    }

    /** Returns a size in decimal units, such as {@code 1.5 GB}. */
    public static String bytes(long bytes) {
        return size(bytes, 1000, UNITS);
    }

    /** Like {@link #bytes}, in the powers of 1024 that Docker uses for memory. */
    public static String memory(long bytes) {
        return size(bytes, 1024, BINARY_UNITS);
    }

    private static String size(long bytes, int base, List<String> units) {
        double amount = bytes;
        int unit = 0;
        while (amount >= base && unit < units.size() - 1) {
            amount /= base;
            unit++;
        }
        return unit == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, amount < 10 ? "%.1f %s" : "%.0f %s", amount, units.get(unit));
    }

    /** Returns an age in its largest unit that gives at least 2, such as {@code 5 hours}. */
    public static String age(Duration age) {
        if (age.toDays() >= 2) {
            return count(age.toDays(), "day");
        }
        return age.toHours() >= 2 ? count(age.toHours(), "hour") : count(Math.max(0, age.toMinutes()), "minute");
    }

    /** Returns ". Last output: " and the last line that a program printed, to follow a timeout. Empty if it printed none. */
    public static String lastOutput(String output) {
        return output.strip()
                .lines()
                .reduce((_, line) -> line)
                .map(line -> ". Last output: " + line.strip())
                .orElse("");
    }

    /** Returns a program's error output for a message. A long one loses its middle, because the cause may be at either end. */
    public static String errorOutput(String output) {
        String text = output.strip();
        if (text.length() <= MAX_ERROR_OUTPUT) {
            return text;
        }
        int half = MAX_ERROR_OUTPUT / 2;
        return text.substring(0, half) + " [...] " + text.substring(text.length() - half);
    }

    /** Turns a message in lower case and without a period into a sentence. */
    public static String sentence(String message) {
        return message.substring(0, 1).toUpperCase(Locale.ROOT) + message.substring(1) + ".";
    }
}
