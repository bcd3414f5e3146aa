package io.skep.plans.core.runtime;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds many secrets in a text in one pass. It also finds one that was wrapped onto another line, or cut short with an
 * ellipsis. Thread-safe.
 */
final class SecretSpellings {
    private static final int MIN_SHORTENED_LENGTH = 8;

    /** The spellings by their first two characters. */
    private final Map<Integer, Set<String>> byStart = new ConcurrentHashMap<>();

    /** Adds a spelling of at least two characters that does not start or end with whitespace. */
    void add(String spelling) {
        byStart.computeIfAbsent(startOf(spelling, 0), _ -> ConcurrentHashMap.newKeySet())
                .add(spelling);
    }

    /** Replaces each run of secrets, which may overlap. Leaves the placeholders of an earlier pass alone. */
    String replace(String text, String placeholder) {
        if (byStart.isEmpty()) {
            return text;
        }
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (int index = 0; index < text.length() - 1; index++) {
            if (text.startsWith(placeholder, index)) {
                index += placeholder.length() - 1;
                continue;
            }
            for (String spelling : byStart.getOrDefault(startOf(text, index), Set.of())) {
                int end = matchEnd(text, index, spelling);
                if (end > copied) {
                    if (index >= copied) {
                        result.append(text, copied, index).append(placeholder);
                    }
                    copied = end;
                }
            }
        }
        return copied == 0 ? text : result.append(text, copied, text.length()).toString();
    }

    private static int startOf(String text, int index) {
        char second = text.charAt(index + 1);
        return text.charAt(index) << 16 | (Character.isWhitespace(second) ? ' ' : second);
    }

    /** Returns where the spelling ends in the text, or -1 if it does not start at {@code start}. */
    private static int matchEnd(String text, int start, String spelling) {
        int index = start;
        int matched = 0;
        while (matched < spelling.length() && index < text.length()) {
            if (Character.isWhitespace(spelling.charAt(matched)) && Character.isWhitespace(text.charAt(index))) {
                matched = skipWhitespace(spelling, matched);
                index = skipWhitespace(text, index);
            } else if (text.charAt(index) == spelling.charAt(matched)) {
                matched++;
                index++;
            } else if (text.charAt(index) == '\n') {
                index = skipWhitespace(text, index);
            } else {
                boolean shortened = text.startsWith("...", index) || text.startsWith("…", index);
                return shortened && matched >= MIN_SHORTENED_LENGTH ? index : -1;
            }
        }
        return matched < spelling.length() || isInsideNumber(text, start, index) ? -1 : index;
    }

    /** A few digits also occur by chance in longer numbers. */
    private static boolean isInsideNumber(String text, int start, int end) {
        return end - start < MIN_SHORTENED_LENGTH
                && text.substring(start, end).chars().allMatch(Character::isDigit)
                && ((start > 0 && Character.isDigit(text.charAt(start - 1)))
                        || (end < text.length() && Character.isDigit(text.charAt(end))));
    }

    private static int skipWhitespace(String text, int from) {
        int index = from;
        while (index < text.length() && Character.isWhitespace(text.charAt(index))) {
            index++;
        }
        return index;
    }
}
