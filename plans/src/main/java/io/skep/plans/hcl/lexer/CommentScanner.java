package io.skep.plans.hcl.lexer;

import java.util.ArrayList;
import java.util.List;

/** Skips comments. The newline after a line comment is not consumed, because it terminates the preceding attribute. */
public final class CommentScanner {
    private CommentScanner() {}

    static void skipLineComment(Lexer lexer) {
        int end = lexer.text().indexOf('\n', lexer.offset());
        if (end < 0) {
            end = lexer.text().length();
        } else if (lexer.text().charAt(end - 1) == '\r') {
            end--;
        }
        lexer.skip(end - lexer.offset());
    }

    static void skipBlockComment(Lexer lexer) {
        int start = lexer.offset();
        int close = lexer.text().indexOf("*/", start + 2);
        if (close < 0) {
            lexer.reporter()
                    .unclosedAtEndOfInput(
                            "Unclosed comment",
                            "There is no closing \"*/\" for this comment before the end of the file.",
                            start,
                            start + 2);
            lexer.skip(lexer.text().length() - start);
            return;
        }
        lexer.skip(close + 2 - start);
    }

    /** Returns the tokens of a text with comment tokens inserted for the comments that the lexer skipped. */
    public static List<Token> insertComments(String text, List<Token> tokens) {
        List<Token> result = new ArrayList<>(tokens.size());
        int offset = 0;
        for (Token token : tokens) {
            while (offset < token.start()) {
                boolean isComment = text.charAt(offset) == '#' || text.charAt(offset) == '/';
                int end = isComment ? commentEnd(text, offset, token.start()) : offset + 1;
                if (isComment) {
                    result.add(new Token(TokenKind.COMMENT, offset, end));
                }
                offset = end;
            }
            result.add(token);
            offset = token.end();
        }
        return result;
    }

    private static int commentEnd(String text, int start, int limit) {
        int close = text.startsWith("/*", start) ? text.indexOf("*/", start + 2) : -1;
        return close < 0 ? limit : Math.min(close + 2, limit);
    }
}
