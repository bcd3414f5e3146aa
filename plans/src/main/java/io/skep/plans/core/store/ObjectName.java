package io.skep.plans.core.store;

import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The naming patterns of a state's objects in a backend. Each name contains a number, such as a serial or a lock token.
 */
public enum ObjectName {
    /** The state at the end of a serial. */
    SNAPSHOT("state-", ".json"),
    /** The changes made in a serial. */
    JOURNAL("journal-", ".jsonl"),
    /** The generated keys, encrypted. */
    KEYS("keys-", ".json"),
    /** The lock record for a token. */
    LOCK("lock-", ".json"),
    /** The time of the last heartbeat for a token. */
    BEAT("beat-", ""),
    /** Marks the lock with a token as released. */
    FREE("free-", ""),
    /** The process lock. */
    GATE("gate-", "");

    private static final int DIGITS = 18;

    private final String before;
    private final String after;
    private final Pattern pattern;

    ObjectName(String before, String after) {
        this.before = before;
        this.after = after;
        this.pattern =
                Pattern.compile(Pattern.quote(before) + "(0|[1-9]\\d{0," + (DIGITS - 1) + "})" + Pattern.quote(after));
    }

    /** Returns the name for a number, such as {@code state-5.json}. */
    public String of(long number) {
        return before + number + after;
    }

    /** Returns the numbers of the names that match this pattern. */
    public SortedSet<Long> numbersIn(Collection<String> names) {
        SortedSet<Long> numbers = new TreeSet<>();
        for (String name : names) {
            Matcher matcher = pattern.matcher(name);
            if (matcher.matches()) {
                numbers.add(Long.parseLong(matcher.group(1)));
            }
        }
        return numbers;
    }
}
