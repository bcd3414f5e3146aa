package io.skep.plans.hcl.codec;

import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Splits a string into grapheme clusters, the characters that a reader perceives. */
public final class Graphemes {

    private Graphemes() {}

    private static final int MAX_LENGTH = 1_000_000;

    /**
     * Returns the grapheme clusters of the string.
     *
     * @throws OperandException if the string is too long to split
     */
    public static List<String> split(String text) {
        if (text.length() > MAX_LENGTH) {
            throw OperandException.of(
                    "String too long",
                    "Only strings of up to " + MAX_LENGTH + " characters can be split into characters.");
        }
        BreakIterator boundaries = BreakIterator.getCharacterInstance(Locale.ROOT);
        boundaries.setText(text);
        List<String> graphemes = new ArrayList<>();
        int start = boundaries.first();
        for (int end = boundaries.next(); end != BreakIterator.DONE; end = boundaries.next()) {
            graphemes.add(text.substring(start, end));
            start = end;
        }
        return graphemes;
    }
}
