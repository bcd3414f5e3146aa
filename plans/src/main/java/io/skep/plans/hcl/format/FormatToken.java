package io.skep.plans.hcl.format;

import io.skep.plans.hcl.lexer.TokenKind;
import java.text.BreakIterator;
import java.util.List;
import java.util.Locale;

/** A token being formatted: its kind, its source text, and the number of spaces to print before it. */
final class FormatToken {
    private final TokenKind kind;
    private final String text;
    private final boolean startsLaterItem;
    private int spaces;

    FormatToken(TokenKind kind, String text, boolean startsLaterItem) {
        this.kind = kind;
        this.text = text;
        this.startsLaterItem = startsLaterItem;
    }

    TokenKind kind() {
        return kind;
    }

    String text() {
        return text;
    }

    /**
     * Returns whether this token starts an attribute or block that is not the first in its body. If both are on one
     * line, two spaces separate them.
     */
    boolean startsLaterItem() {
        return startsLaterItem;
    }

    boolean is(TokenKind expectedKind) {
        return kind == expectedKind;
    }

    boolean is(TokenKind expectedKind, String expectedText) {
        return kind == expectedKind && text.equals(expectedText);
    }

    void setSpacesBefore(int count) {
        spaces = count;
    }

    /**
     * Returns +1 for any opening bracket, -1 for any closing bracket, and 0 otherwise. Quotes and heredoc markers do
     * not count as brackets.
     */
    int bracketDelta() {
        return switch (kind) {
            case BRACE_OPEN, BRACKET_OPEN, PARENTHESIS_OPEN, INTERPOLATION_OPEN, DIRECTIVE_OPEN -> 1;
            case BRACE_CLOSE, BRACKET_CLOSE, PARENTHESIS_CLOSE, SEQUENCE_CLOSE -> -1;
            default -> 0;
        };
    }

    void print(StringBuilder out) {
        out.repeat(' ', spaces).append(text);
    }

    /** Returns the width of the tokens in grapheme clusters, including the spaces before them. */
    static int columns(List<FormatToken> tokens) {
        return tokens.stream()
                .mapToInt(token -> token.spaces + countGraphemes(token.text))
                .sum();
    }

    private static int countGraphemes(String text) {
        if (text.chars().allMatch(c -> c < 0x80 && c != '\r')) {
            return text.length();
        }
        BreakIterator clusters = BreakIterator.getCharacterInstance(Locale.ROOT);
        clusters.setText(text);
        int count = 0;
        while (clusters.next() != BreakIterator.DONE) {
            count++;
        }
        return count;
    }
}
