package io.skep.plans.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** An element of a diff between two sequences, such as the lines of two files. */
public record Edit<T>(Kind kind, T element) {
    /** Bounds the time and the memory of a comparison, to a few seconds and 125 MB. */
    private static final long MAX_PAIRS = 1_000_000_000;

    /** What happens to the element. */
    public enum Kind {
        KEPT,
        REMOVED,
        ADDED
    }

    /**
     * Returns a minimal diff. If the part between the first and the last difference is too long to compare, it counts
     * as replaced.
     */
    public static <T> List<Edit<T>> between(List<T> before, List<T> after) {
        int shorter = Math.min(before.size(), after.size());
        int head = 0;
        while (head < shorter && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter
                && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
            tail++;
        }
        List<T> from = before.subList(head, before.size() - tail);
        List<T> to = after.subList(head, after.size() - tail);
        List<Edit<T>> edits = new ArrayList<>(all(Kind.KEPT, after.subList(0, head)));
        if ((long) from.size() * to.size() > MAX_PAIRS) {
            edits.addAll(all(Kind.REMOVED, from));
            edits.addAll(all(Kind.ADDED, to));
        } else {
            edits.addAll(compare(from, to));
        }
        edits.addAll(all(Kind.KEPT, after.subList(after.size() - tail, after.size())));
        return edits;
    }

    private static <T> List<Edit<T>> all(Kind kind, List<T> elements) {
        return elements.stream().map(element -> new Edit<>(kind, element)).toList();
    }

    private static <T> List<Edit<T>> compare(List<T> before, List<T> after) {
        BitSet removals = removals(before, after);
        List<Edit<T>> edits = new ArrayList<>();
        int from = 0;
        int to = 0;
        while (from < before.size() && to < after.size()) {
            if (before.get(from).equals(after.get(to))) {
                edits.add(new Edit<>(Kind.KEPT, after.get(to++)));
                from++;
            } else if (removals.get(from * after.size() + to)) {
                edits.add(new Edit<>(Kind.REMOVED, before.get(from++)));
            } else {
                edits.add(new Edit<>(Kind.ADDED, after.get(to++)));
            }
        }
        edits.addAll(all(Kind.REMOVED, before.subList(from, before.size())));
        edits.addAll(all(Kind.ADDED, after.subList(to, after.size())));
        return edits;
    }

    /** Returns the pairs of positions at which a removal keeps the longest common subsequence of what follows. */
    private static <T> BitSet removals(List<T> before, List<T> after) {
        BitSet removals = new BitSet(before.size() * after.size());
        int[] next = new int[after.size() + 1];
        for (int from = before.size() - 1; from >= 0; from--) {
            int[] lengths = new int[after.size() + 1];
            for (int to = after.size() - 1; to >= 0; to--) {
                removals.set(from * after.size() + to, next[to] >= lengths[to + 1]);
                lengths[to] =
                        before.get(from).equals(after.get(to)) ? next[to + 1] + 1 : Math.max(next[to], lengths[to + 1]);
            }
            next = lengths;
        }
        return removals;
    }
}
