package io.skep.plans.hcl.format;

import io.skep.plans.hcl.lexer.TokenKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Indents each line by two spaces for every earlier line that opened more brackets than it closed. Several brackets
 * opened on one line form a single indentation level, which ends when all of them are closed.
 */
final class Indentation {
    private static final int INDENT_WIDTH = 2;

    /** The number of brackets still open at each indentation level, innermost first. */
    private final Deque<Integer> openBrackets = new ArrayDeque<>();

    private boolean inHeredoc;

    private Indentation() {}

    static void apply(List<FormatLine> lines) {
        Indentation indentation = new Indentation();
        lines.forEach(indentation::indentLine);
    }

    private void indentLine(FormatLine line) {
        FormatToken first = line.lead().getFirst();
        if (line.isBlank()) {
            first.setSpacesBefore(0);
            return;
        }
        boolean startsInHeredoc = inHeredoc;
        int brackets = 0;
        for (FormatToken token : line.codeTokens().toList()) {
            brackets += token.bracketDelta();
            if (token.is(TokenKind.HEREDOC_OPEN) || token.is(TokenKind.HEREDOC_CLOSE)) {
                inHeredoc = token.is(TokenKind.HEREDOC_OPEN);
            }
        }
        closeBrackets(-brackets);
        first.setSpacesBefore(startsInHeredoc ? 0 : INDENT_WIDTH * openBrackets.size());
        if (brackets > 0) {
            openBrackets.push(brackets);
        }
    }

    private void closeBrackets(int count) {
        int remaining = count;
        while (remaining > 0 && !openBrackets.isEmpty()) {
            int bracketsAtLevel = openBrackets.pop();
            if (bracketsAtLevel > remaining) {
                openBrackets.push(bracketsAtLevel - remaining);
            }
            remaining -= bracketsAtLevel;
        }
    }
}
