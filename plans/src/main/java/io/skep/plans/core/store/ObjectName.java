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
    HEARTBEAT("beat-", ""),
    /** Marks the lock with a token as released. */
    RELEASED("free-", ""),
    /** The process lock. */
    PROCESS_LOCK("gate-", "");

    private static final int MAX_DIGITS = 18;

    private final String prefix;
    private final String suffix;
    private final Pattern pattern;

    ObjectName(String prefix, String suffix) {
        this.prefix = prefix;
        this.suffix = suffix;
        this.pattern = Pattern.compile(
                Pattern.quote(prefix) + "(0|[1-9]\\d{0," + (MAX_DIGITS - 1) + "})" + Pattern.quote(suffix));
    }

    /** Returns the name for a number, such as {@code state-5.json}. */
    public String of(long number) {
        return prefix + number + suffix;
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
