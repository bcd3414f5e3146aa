package io.skep.plans.hcl.format;

import io.skep.plans.hcl.lexer.TokenKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What stands on one line, in the three parts that are aligned with those of the lines around: what comes first, from the equals sign
 * on, and the comment at the end. A heredoc is on the line that opens it.
 */
record FormatLine(List<FormatToken> lead, List<FormatToken> assignment, List<FormatToken> comment) {

    /** Cuts tokens into lines, each ending with its line break. */
    static List<FormatLine> of(List<FormatToken> tokens) {
        List<FormatLine> lines = new ArrayList<>();
        int start = 0;
        for (int index = 0; index < tokens.size(); index++) {
            if (tokens.get(index).is(TokenKind.NEWLINE) || index == tokens.size() - 1) {
                lines.add(parts(tokens.subList(start, index + 1)));
                start = index + 1;
            }
        }
        return lines;
    }

    private static FormatLine parts(List<FormatToken> line) {
        int end = line.size();
        int last = end - 2;
        int comment = last > 0 && isLineComment(line.get(last)) ? last : end;
        int equals = equalsSign(line.subList(0, comment));
        return new FormatLine(line.subList(0, equals), line.subList(equals, comment), line.subList(comment, end));
    }

    private static boolean isLineComment(FormatToken token) {
        return token.is(TokenKind.COMMENT) && !token.text().startsWith("/*");
    }

    private static boolean printsCharacters(FormatToken token) {
        return !token.is(TokenKind.NEWLINE) && !token.is(TokenKind.END);
    }

    /** Where the assignment begins; the size where there is none, or where its value goes on on further lines. */
    private static int equalsSign(List<FormatToken> line) {
        for (int index = 1; index < line.size(); index++) {
            if (line.get(index).is(TokenKind.ASSIGN)) {
                int open = line.subList(index, line.size()).stream()
                        .mapToInt(FormatToken::bracket)
                        .sum();
                return open == 0 ? index : line.size();
            }
        }
        return line.size();
    }

    Stream<FormatToken> code() {
        return Stream.concat(lead.stream(), assignment.stream());
    }

    boolean isBlank() {
        return !printsCharacters(lead.getFirst());
    }
}
