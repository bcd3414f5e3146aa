package io.skep.plans.hcl.format;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Formats an HCL file. Only the whitespace between tokens changes; tokens, comments, blank lines and the content of
 * strings and heredocs are preserved. Formatting is idempotent and takes linear time. Thread-safe.
 */
public final class HclFormatter {
    private static final Set<String> OPERATOR_SYMBOLS =
            Set.of("+", "-", "*", "/", "%", "==", "!=", "<", "<=", ">", ">=", "&&", "||", "!");

    private HclFormatter() {}

    /**
     * Returns the formatted text without a byte order mark. If the file has syntax errors, adds them to the diagnostics
     * and returns empty.
     */
    public static Optional<String> format(SourceFile source, Diagnostics diagnostics) {
        Diagnostics parseDiagnostics = new Diagnostics();
        Body body = HclSyntax.parseHcl(source, parseDiagnostics).body();
        diagnostics.addAll(parseDiagnostics);
        return parseDiagnostics.hasErrors() ? Optional.empty() : Optional.of(formatParsed(source, body));
    }

    private static String formatParsed(SourceFile source, Body body) {
        Set<Integer> laterItemStarts = new HashSet<>();
        collectLaterItemStarts(body, laterItemStarts);
        List<FormatToken> tokens = new ArrayList<>();
        for (Token token : HclSyntax.tokens(source, new Diagnostics())) {
            boolean startsLaterItem = token.kind() == TokenKind.NAME && laterItemStarts.contains(token.start());
            tokens.add(new FormatToken(
                    token.kind(), source.text().substring(token.start(), token.end()), startsLaterItem));
        }
        List<FormatLine> lines = FormatLine.of(tokens);
        Indentation.apply(lines);
        lines.forEach(HclFormatter::spaceTokens);
        alignLines(lines);
        StringBuilder out = new StringBuilder(source.text().length());
        tokens.forEach(token -> token.print(out));
        return out.toString();
    }

    /** Collects the start offsets of all attributes and blocks that are not the first in their body. */
    private static void collectLaterItemStarts(Body body, Set<Integer> starts) {
        int first = Integer.MAX_VALUE;
        List<Integer> itemStarts = new ArrayList<>();
        for (AttributeSyntax attribute : body.attributes()) {
            itemStarts.add(attribute.range().start().offset());
        }
        for (Block block : body.blocks()) {
            itemStarts.add(block.range().start().offset());
            collectLaterItemStarts(block.body(), starts);
        }
        for (int start : itemStarts) {
            first = Math.min(first, start);
        }
        int firstStart = first;
        itemStarts.stream().filter(start -> start != firstStart).forEach(starts::add);
    }

    /** Vertically aligns the equals signs, and then the trailing comments, of consecutive lines. */
    private static void alignLines(List<FormatLine> lines) {
        align(lines, FormatLine::assignment, line -> FormatToken.columns(line.lead()));
        align(
                lines,
                FormatLine::comment,
                line -> FormatToken.columns(line.lead()) + FormatToken.columns(line.assignment()));
    }

    private static void align(
            List<FormatLine> lines,
            Function<FormatLine, List<FormatToken>> part,
            ToIntFunction<FormatLine> columnsBefore) {
        int start = 0;
        for (int index = 0; index <= lines.size(); index++) {
            if (index == lines.size() || part.apply(lines.get(index)).isEmpty()) {
                alignGroup(lines.subList(start, index), part, columnsBefore);
                start = index + 1;
            }
        }
    }

    private static void alignGroup(
            List<FormatLine> lines,
            Function<FormatLine, List<FormatToken>> part,
            ToIntFunction<FormatLine> columnsBefore) {
        int widest = lines.stream().mapToInt(columnsBefore).max().orElse(0);
        for (FormatLine line : lines) {
            part.apply(line).getFirst().setSpacesBefore(widest - columnsBefore.applyAsInt(line) + 1);
        }
    }

    /**
     * Indents each line by two spaces for every earlier line that opened more brackets than it closed. Several brackets
     * opened on one line form a single indentation level, which ends when all of them are closed.
     */
    private static final class Indentation {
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

    /** Sets the spaces between the tokens of one line. */
    private static void spaceTokens(FormatLine line) {
        List<FormatToken> tokens = line.codeTokens().toList();
        FormatToken beforeLeft = null;
        boolean followsCode = false;
        for (int index = 0; index < tokens.size(); index++) {
            FormatToken token = tokens.get(index);
            if (index > 0) {
                FormatToken previous = tokens.get(index - 1);
                // If several attributes or blocks share a line, two spaces separate them. One that follows only a
                // comment gets the normal spacing.
                if (token.startsLaterItem() && followsCode) {
                    token.setSpacesBefore(2);
                } else {
                    token.setSpacesBefore(needsSpace(beforeLeft, previous, token) ? 1 : 0);
                }
                beforeLeft = previous;
            }
            followsCode |= !token.is(TokenKind.COMMENT);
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
