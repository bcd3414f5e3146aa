package io.skep.plans.hcl.format;

import io.skep.plans.hcl.lexer.TokenKind;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sets the spaces between the tokens of one line. */
final class Spacing {
    private static final Set<String> OPERATOR_SYMBOLS =
            Set.of("+", "-", "*", "/", "%", "==", "!=", "<", "<=", ">", ">=", "&&", "||", "!");

    private Spacing() {}

    static void apply(FormatLine line) {
        List<FormatToken> tokens = line.codeTokens().toList();
        FormatToken beforeLeft = null;
        for (int index = 0; index < tokens.size(); index++) {
            FormatToken token = tokens.get(index);
            if (index > 0) {
                FormatToken previous = tokens.get(index - 1);
                token.setSpacesBefore(token.startsLaterItem() ? 2 : needsSpace(beforeLeft, previous, token) ? 1 : 0);
                beforeLeft = previous;
            }
        }
        if (!line.comment().isEmpty()) {
            line.comment().getFirst().setSpacesBefore(1);
        }
    }

    /** Returns whether a space separates two adjacent tokens. */
    private static boolean needsSpace(@Nullable FormatToken beforeLeft, FormatToken left, FormatToken right) {
        return !isJoined(left, right)
                && (left.is(TokenKind.COMMA)
                        || (!isCallOrIndex(beforeLeft, left, right)
                                && !isUnaryOperator(beforeLeft, left)
                                && needsSpaceAroundBrackets(left, right)));
    }

    /** Returns whether two tokens are never separated by a space, regardless of their context. */
    private static boolean isJoined(FormatToken left, FormatToken right) {
        return switch (left.kind()) {
                    case DOT, DOUBLE_COLON, QUOTE_OPEN, HEREDOC_OPEN, SEQUENCE_CLOSE, TEXT -> true;
                    default -> false;
                }
                || switch (right.kind()) {
                    case NEWLINE, END, DOT, DOUBLE_COLON, COMMA, ELLIPSIS, QUOTE_CLOSE, HEREDOC_CLOSE, TEXT -> true;
                    default -> false;
                };
    }

    private static boolean isCallOrIndex(@Nullable FormatToken beforeLeft, FormatToken left, FormatToken right) {
        if (right.is(TokenKind.PARENTHESIS_OPEN)) {
            return left.is(TokenKind.NAME);
        }
        boolean isInKeyword = left.is(TokenKind.NAME, "in") && beforeLeft != null && beforeLeft.is(TokenKind.NAME);
        return right.is(TokenKind.BRACKET_OPEN)
                && !isInKeyword
                && (left.is(TokenKind.NAME) || left.is(TokenKind.NUMBER) || left.bracketDelta() < 0);
    }

    /**
     * Returns whether the left token is a unary minus or a logical not. No space separates those from their operand.
     */
    private static boolean isUnaryOperator(@Nullable FormatToken beforeLeft, FormatToken left) {
        if (left.is(TokenKind.OPERATOR, "!")) {
            return true;
        }
        return left.is(TokenKind.OPERATOR, "-") && (beforeLeft == null || !endsOperand(beforeLeft));
    }

    private static boolean endsOperand(FormatToken token) {
        return switch (token.kind()) {
            case OPERATOR -> !OPERATOR_SYMBOLS.contains(token.text());
            case PARENTHESIS_OPEN, BRACE_OPEN, BRACKET_OPEN, ASSIGN, COLON, COMMA, QUESTION -> false;
            default -> true;
        };
    }

    private static boolean needsSpaceAroundBrackets(FormatToken left, FormatToken right) {
        if ((left.is(TokenKind.INTERPOLATION_OPEN) && right.is(TokenKind.BRACE_OPEN))
                || (left.is(TokenKind.BRACE_CLOSE) && right.is(TokenKind.SEQUENCE_CLOSE))) {
            return true;
        }
        if (left.is(TokenKind.BRACE_OPEN) || right.is(TokenKind.BRACE_CLOSE)) {
            return !(left.is(TokenKind.BRACE_OPEN) && right.is(TokenKind.BRACE_CLOSE));
        }
        return left.bracketDelta() <= 0 && right.bracketDelta() >= 0;
    }
}
