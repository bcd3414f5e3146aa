package io.skep.cli.init;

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
    private static final int MOST = 10_000;
    private static final int LONGEST = 1000;

    private HostRange() {}

    /** Returns all host names that the pattern expands to. */
    static List<String> names(String pattern, String place) {
        if (pattern.length() > LONGEST) {
            throw new UserError(place + ": a host name may have at most " + LONGEST + " characters.");
        }
        Matcher matcher = RANGE.matcher(pattern);
        if (!matcher.find()) {
            if (pattern.indexOf('[') >= 0) {
                throw new UserError(
                        place + ": \"" + pattern + "\" has an invalid range. Expected a range such as [1:3] or [a:c].");
            }
            return List.of(pattern);
        }
        List<String> names = new ArrayList<>();
        List<String> tails = names(pattern.substring(matcher.end()), place);
        for (String each : members(matcher, place)) {
            for (String tail : tails) {
                names.add(pattern.substring(0, matcher.start()) + each + tail);
            }
            checkCount(names.size(), place);
        }
        return names;
    }

    static void checkCount(int hosts, String place) {
        if (hosts > MOST) {
            throw new UserError(place + ": an inventory may have at most " + MOST + " hosts.");
        }
    }

    private static List<String> members(Matcher range, String place) {
        String from = range.group(1);
        String to = range.group(2);
        int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
        boolean numbers = Character.isDigit(from.charAt(0));
        boolean fits = numbers == Character.isDigit(to.charAt(0)) && step > 0 && from.length() < 9 && to.length() < 9;
        int first = numbers && fits ? Integer.parseInt(from) : from.charAt(0);
        int last = numbers && fits ? Integer.parseInt(to) : to.charAt(0);
        if (!fits || first > last || (last - first) / step > MOST) {
            throw new UserError(place + ": the range " + range.group() + " is empty or too large.");
        }
        boolean padded = numbers && from.length() > 1 && from.startsWith("0");
        List<String> members = new ArrayList<>();
        for (int each = first; each <= last; each += step) {
            String number = Integer.toString(each);
            members.add(
                    !numbers
                            ? Character.toString(each)
                            : "0".repeat(padded ? Math.max(0, from.length() - number.length()) : 0) + number);
        }
        return members;
    }
}
