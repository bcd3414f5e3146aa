package io.skep.drivers.generic.inventory;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands Ansible host patterns with ranges, such as {@code web[01:03].example.org}, {@code db-[a:c]} and {@code
 * n[1:9:2]}.
 */
final class HostRange {

    private static final Pattern RANGE = Pattern.compile("\\[(\\d+|[a-zA-Z]):(\\d+|[a-zA-Z])(?::(\\d{1,9}))?]");
    private static final int MAX_HOSTS = 10_000;
    private static final int MAX_NAME_LENGTH = 1000;

    private HostRange() {}

    /** Returns all host names that the pattern expands to. */
    static List<String> expand(String pattern, String location) {
        if (pattern.length() > MAX_NAME_LENGTH) {
            throw new UserError(location + ": a host name may have at most " + MAX_NAME_LENGTH + " characters.");
        }
        Matcher matcher = RANGE.matcher(pattern);
        if (!matcher.find()) {
            if (pattern.indexOf('[') >= 0) {
                throw new UserError(location + ": \"" + pattern
                        + "\" has an invalid range. Expected a range such as [1:3] or [a:c].");
            }
            return List.of(pattern);
        }
        List<String> names = new ArrayList<>();
        List<String> suffixes = expand(pattern.substring(matcher.end()), location);
        for (String member : expandRange(matcher, location)) {
            for (String suffix : suffixes) {
                names.add(pattern.substring(0, matcher.start()) + member + suffix);
            }
            checkCount(names.size(), location);
        }
        return names;
    }

    static void checkCount(int hostCount, String location) {
        if (hostCount > MAX_HOSTS) {
            throw new UserError(location + ": an inventory may have at most " + MAX_HOSTS + " hosts.");
        }
    }

    private static List<String> expandRange(Matcher range, String location) {
        String from = range.group(1);
        String to = range.group(2);
        int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
        boolean isNumeric = Character.isDigit(from.charAt(0));
        boolean isValid =
                isNumeric == Character.isDigit(to.charAt(0)) && step > 0 && from.length() < 9 && to.length() < 9;
        int first = isNumeric && isValid ? Integer.parseInt(from) : from.charAt(0);
        int last = isNumeric && isValid ? Integer.parseInt(to) : to.charAt(0);
        if (!isValid || first > last || (last - first) / step > MAX_HOSTS) {
            throw new UserError(location + ": the range " + range.group() + " is empty or too large.");
        }
        boolean padded = isNumeric && from.length() > 1 && from.startsWith("0");
        List<String> members = new ArrayList<>();
        for (int value = first; value <= last; value += step) {
            String number = Integer.toString(value);
            members.add(
                    !isNumeric
                            ? Character.toString(value)
                            : "0".repeat(padded ? Math.max(0, from.length() - number.length()) : 0) + number);
        }
        return members;
    }
}
