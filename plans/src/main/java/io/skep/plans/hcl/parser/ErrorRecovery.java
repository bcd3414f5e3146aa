package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;

/**
 * Finds where to resume parsing after an invalid item (an attribute or block). Parsing resumes at the end of the line
 * on which the item's brackets balance. Because a closing bracket may be missing, parsing resumes earlier if a line
 * looks like a new item and is not indented further than the invalid one.
 */
final class ErrorRecovery {
    private final ParseContext context;
    private final TokenStream tokens;

    ErrorRecovery(ParseContext context) {
        this.context = context;
        this.tokens = context.tokens;
    }

    /** Advances the token stream from the position of the error past the item that started at the given index. */
    void skipItem(int start) {
        int errorIndex = Math.max(tokens.index(), start + 1);
        int column = column(start);
        int errorLineStart = firstOfLine(errorIndex, start);
        if (errorLineStart > start && looksLikeItem(errorLineStart, column)) {
            tokens.jumpTo(errorLineStart);
            return;
        }
        int depth = 0;
        for (int index = start; index < errorIndex; index++) {
            depth = Math.max(0, depth + depthDelta(tokens.get(index)));
        }
        tokens.jumpTo(findItemEnd(errorIndex, depth, column));
    }

    private int findItemEnd(int from, int initialDepth, int column) {
        int depth = initialDepth;
        int index = from;
        while (index < tokens.size() - 1) {
            Token token = tokens.get(index);
            if (token.kind() == TokenKind.NEWLINE && (depth == 0 || isOutdented(index + 1, column))) {
                return index;
            }
            if (token.kind() == TokenKind.BRACE_CLOSE && depth == 0) {
                return index;
            }
            depth = Math.max(0, depth + depthDelta(token));
            index++;
        }
        return index;
    }

    private boolean isOutdented(int index, int column) {
        boolean closesEnclosingBlock = tokens.get(index).kind() == TokenKind.BRACE_CLOSE && column(index) < column;
        return closesEnclosingBlock || looksLikeItem(index, column);
    }

    private boolean looksLikeItem(int index, int column) {
        if (index + 1 >= tokens.size() || tokens.get(index).kind() != TokenKind.NAME || column(index) > column) {
            return false;
        }
        return switch (tokens.get(index + 1).kind()) {
            case ASSIGN, BRACE_OPEN, QUOTE_OPEN, NAME -> true;
            default -> false;
        };
    }

    /** Returns the index of the first token on the same line as the given one, but not less than {@code limit}. */
    private int firstOfLine(int index, int limit) {
        int first = index;
        while (first > limit && tokens.get(first - 1).kind() != TokenKind.NEWLINE) {
            first--;
        }
        return first;
    }

    private int column(int index) {
        return context.range(tokens.get(index)).start().column();
    }

    private static int depthDelta(Token token) {
        if (token.kind().isOpening()) {
            return 1;
        }
        return token.kind().isClosing() ? -1 : 0;
    }
}
