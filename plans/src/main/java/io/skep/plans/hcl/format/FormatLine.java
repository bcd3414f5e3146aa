package io.skep.plans.hcl.format;

import io.skep.plans.hcl.lexer.TokenKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tokens of one line, split into the three parts that are aligned with neighboring lines: the leading tokens, the
 * assignment starting at the equals sign, and the trailing comment. A heredoc belongs to the line that opens it.
 */
record FormatLine(List<FormatToken> lead, List<FormatToken> assignment, List<FormatToken> comment) {

    /** Splits tokens into lines. Each line includes its newline token. */
    static List<FormatLine> of(List<FormatToken> tokens) {
        List<FormatLine> lines = new ArrayList<>();
        int start = 0;
        for (int index = 0; index < tokens.size(); index++) {
            if (tokens.get(index).is(TokenKind.NEWLINE) || index == tokens.size() - 1) {
                lines.add(splitIntoParts(tokens.subList(start, index + 1)));
                start = index + 1;
            }
        }
        return lines;
    }

    private static FormatLine splitIntoParts(List<FormatToken> line) {
        int end = line.size();
        int lastBeforeNewline = end - 2;
        int commentIndex =
                lastBeforeNewline > 0 && isLineComment(line.get(lastBeforeNewline)) ? lastBeforeNewline : end;
        int equalsIndex = indexOfEqualsSign(line.subList(0, commentIndex));
        return new FormatLine(
                line.subList(0, equalsIndex), line.subList(equalsIndex, commentIndex), line.subList(commentIndex, end));
    }

    private static boolean isLineComment(FormatToken token) {
        return token.is(TokenKind.COMMENT) && !token.text().startsWith("/*");
    }

    private static boolean isVisible(FormatToken token) {
        return !token.is(TokenKind.NEWLINE) && !token.is(TokenKind.END);
    }

    /**
     * Returns the index of the equals sign, or the size of the line if there is no assignment or its value continues on
     * later lines.
     */
    private static int indexOfEqualsSign(List<FormatToken> line) {
        for (int index = 1; index < line.size(); index++) {
            if (line.get(index).is(TokenKind.ASSIGN)) {
                int openBrackets = line.subList(index, line.size()).stream()
                        .mapToInt(FormatToken::bracketDelta)
                        .sum();
                return openBrackets == 0 ? index : line.size();
            }
        }
        return line.size();
    }

    Stream<FormatToken> codeTokens() {
        return Stream.concat(lead.stream(), assignment.stream());
    }

    boolean isBlank() {
        return !isVisible(lead.getFirst());
    }
}
