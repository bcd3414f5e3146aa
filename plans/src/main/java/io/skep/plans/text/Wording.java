package io.skep.plans.text;

import java.util.Collection;
import java.util.StringJoiner;

/** Words counts and long lists the same way in every message. */
public final class Wording {
    private Wording() {}

    /** Returns a count with a noun whose plural ends in "s": {@code 1 host}, {@code 2 hosts}. */
    public static String count(long count, String noun) {
        return count + " " + plural(count, noun);
    }

    /** Returns the noun alone, with an "s" unless the count is 1. */
    public static String plural(long count, String noun) {
        return count == 1 ? noun : noun + "s";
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
}
