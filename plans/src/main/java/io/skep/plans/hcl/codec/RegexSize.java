package io.skep.plans.hcl.codec;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Estimates the size of a regular expression after its counted repetitions, which may be nested, are expanded. */
public final class RegexSize {

    private static final Pattern REPETITION = Pattern.compile("\\{(\\d{1,9})(?:,(\\d{0,9}))?}");
    private static final long MAX_SIZE = Integer.MAX_VALUE;

    private final String pattern;
    private final Deque<Long> enclosingSizes = new ArrayDeque<>();
    private long totalSize;
    private long lastTermSize;

    private RegexSize(String pattern) {
        this.pattern = pattern;
    }

    public static long estimate(String pattern) {
        return new RegexSize(pattern).computeSize();
    }

    private long computeSize() {
        Matcher repetition = REPETITION.matcher(pattern);
        int position = 0;
        while (position < pattern.length()) {
            char c = pattern.charAt(position);
            int next = position + 1;
            switch (c) {
                case '\\' -> {
                    addTerm(1);
                    next++;
                }
                case '[' -> {
                    addTerm(1);
                    next = endOfClass(position);
                }
                case '(' -> {
                    enclosingSizes.push(totalSize);
                    totalSize = 0;
                }
                case ')' -> {
                    long groupSize = totalSize + 1;
                    totalSize = enclosingSizes.isEmpty() ? 0 : enclosingSizes.pop();
                    addTerm(groupSize);
                }
                case '{' -> {
                    if (repetition.find(position) && repetition.start() == position) {
                        repeatLastTerm(repetition);
                        next = repetition.end();
                    }
                }
                default -> addTerm(1);
            }
            position = next;
        }
        return totalSize;
    }

    private void addTerm(long size) {
        lastTermSize = Math.min(MAX_SIZE, size);
        totalSize = Math.min(MAX_SIZE, totalSize + lastTermSize);
    }

    private void repeatLastTerm(Matcher repetition) {
        long min = Long.parseLong(repetition.group(1));
        String upper = repetition.group(2);
        long max = upper == null || upper.isEmpty() ? min + 1 : Long.parseLong(upper);
        long extraCopies = Math.max(0, Math.max(min, max) - 1);
        long growth = lastTermSize * extraCopies;
        lastTermSize = Math.min(MAX_SIZE, lastTermSize + growth);
        totalSize = Math.min(MAX_SIZE, totalSize + growth);
    }

    /** Returns the index after a character class. A closing bracket at the very start of the class is a literal. */
    private int endOfClass(int start) {
        int position = start + 1;
        position += pattern.startsWith("^", position) ? 1 : 0;
        position += pattern.startsWith("]", position) ? 1 : 0;
        while (position < pattern.length() && pattern.charAt(position) != ']') {
            position += pattern.charAt(position) == '\\' ? 2 : 1;
        }
        return position + 1;
    }
}
