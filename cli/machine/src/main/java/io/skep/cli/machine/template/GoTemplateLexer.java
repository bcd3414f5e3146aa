package io.skep.cli.machine.template;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.template.GoTemplateLexer.GoTemplateToken.TokenType;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a template into tokens. Drops comments, and whitespace next to the trim markers {@code {{-} and {@code -}}}.
 */
final class GoTemplateLexer {
    private static final String OPEN = "{{";
    private static final String CLOSE = "}}";
    private static final String PUNCTUATION = "|(),";

    private final String text;
    private final List<GoTemplateToken> tokens = new ArrayList<>();
    private int position;
    private boolean trimAfter;

    private GoTemplateLexer(String text) {
        this.text = text;
    }

    static List<GoTemplateToken> tokenize(String text) {
        return new GoTemplateLexer(text).readTokens();
    }

    private List<GoTemplateToken> readTokens() {
        while (position < text.length()) {
            int open = text.indexOf(OPEN, position);
            String literal = text.substring(position, open < 0 ? text.length() : open);
            position = open < 0 ? text.length() : open + OPEN.length();
            boolean trimBefore = open >= 0 && text.startsWith("- ", position);
            if (trimAfter) {
                literal = literal.stripLeading();
            }
            trimAfter = false;
            if (trimBefore) {
                literal = literal.stripTrailing();
                position += 1;
            }
            if (!literal.isEmpty()) {
                tokens.add(new GoTemplateToken(TokenType.TEXT, literal));
            }
            if (open >= 0) {
                readAction();
            }
        }
        tokens.add(new GoTemplateToken(TokenType.END, ""));
        return tokens;
    }

    private void readAction() {
        if (text.startsWith("/*", position)) {
            int end = text.indexOf("*/", position);
            if (end < 0) {
                throw MachineError.failed("template: :1: unclosed comment");
            }
            position = end + 2;
            if (!consumeClose()) {
                throw MachineError.failed("template: :1: comment ends before closing delimiter");
            }
            return;
        }
        while (!consumeClose()) {
            if (position >= text.length()) {
                throw MachineError.failed("template: :1: unclosed action");
            }
            tokens.add(readToken());
        }
        tokens.add(new GoTemplateToken(TokenType.CLOSE, CLOSE));
    }

    /** Consumes the closing delimiter if it is at the current position, and returns whether it was. */
    private boolean consumeClose() {
        int end = position;
        if (text.startsWith(" -" + CLOSE, end)) {
            trimAfter = true;
            end += 2;
        }
        if (!text.startsWith(CLOSE, end)) {
            return false;
        }
        position = end + CLOSE.length();
        return true;
    }

    private GoTemplateToken readToken() {
        int start = position;
        char first = text.charAt(position++);
        if (Character.isWhitespace(first)) {
            return new GoTemplateToken(TokenType.SPACE, " ");
        }
        if (first == '"' || first == '`') {
            return readString(first);
        }
        if (PUNCTUATION.indexOf(first) >= 0 || first == '=') {
            return new GoTemplateToken(TokenType.PUNCTUATION, String.valueOf(first));
        }
        if (first == ':' && position < text.length() && text.charAt(position) == '=') {
            position++;
            return new GoTemplateToken(TokenType.PUNCTUATION, ":=");
        }
        boolean isNumber = Character.isDigit(first)
                || ((first == '-' || first == '+')
                        && position < text.length()
                        && Character.isDigit(text.charAt(position)));
        while (position < text.length() && isTokenPart(text.charAt(position), isNumber)) {
            position++;
        }
        String lexeme = text.substring(start, position);
        if (isNumber) {
            return new GoTemplateToken(TokenType.NUMBER, lexeme);
        }
        return switch (first) {
            case '.' ->
                lexeme.length() == 1
                        ? new GoTemplateToken(TokenType.DOT, lexeme)
                        : new GoTemplateToken(TokenType.FIELD, lexeme.substring(1));
            case '$' -> new GoTemplateToken(TokenType.VARIABLE, lexeme);
            default -> {
                if (!Character.isLetter(first) && first != '_') {
                    throw MachineError.failed("template: :1: unexpected \"" + first + "\" in command");
                }
                yield new GoTemplateToken(TokenType.IDENTIFIER, lexeme);
            }
        };
    }

    private static boolean isTokenPart(char next, boolean isNumber) {
        return Character.isLetterOrDigit(next) || next == '_' || (isNumber && next == '.');
    }

    private GoTemplateToken readString(char quote) {
        StringBuilder content = new StringBuilder();
        while (true) {
            if (position >= text.length()) {
                throw MachineError.failed("template: :1: unterminated quoted string");
            }
            char next = text.charAt(position++);
            if (next == quote) {
                return new GoTemplateToken(TokenType.STRING, content.toString());
            }
            if (next == '\\' && quote == '"' && position < text.length()) {
                char escaped = text.charAt(position++);
                content.append(
                        switch (escaped) {
                            case 'n' -> '\n';
                            case 't' -> '\t';
                            case 'r' -> '\r';
                            default -> escaped;
                        });
            } else {
                content.append(next);
            }
        }
    }

    /**
     * A token of a template.
     *
     * @param text the content of a string without its quotes, or the source text of any other token
     */
    record GoTemplateToken(TokenType type, String text) {

        /** The type of a token. */
        enum TokenType {
            /** Literal text outside the braces. */
            TEXT,
            /** The closing delimiter of an action. */
            CLOSE,
            /** A quoted string. */
            STRING,
            NUMBER,
            /** A field access such as {@code .Name}. {@link GoTemplateToken#text} is the name without the dot. */
            FIELD,
            /** A lone dot. */
            DOT,
            /** A variable name, including the dollar sign. */
            VARIABLE,
            IDENTIFIER,
            /** One of {@code | ( ) , := =}. */
            PUNCTUATION,
            /** Whitespace within an action. */
            SPACE,
            END
        }

        boolean is(TokenType expectedType, String expectedText) {
            return type == expectedType && text.equals(expectedText);
        }
    }
}
