package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the tokens and the parser's current position in them. Newlines are skipped wherever they are not significant,
 * such as inside parentheses and brackets.
 */
final class TokenStream {
    private final String text;
    private final Token[] tokens;
    /** Interns token text. A file repeats the same few names many times, and its syntax tree stores each only once. */
    private final Map<String, String> internedText = new HashMap<>();

    private int position;
    private boolean newlinesSignificant;

    TokenStream(String text, List<Token> tokens, boolean newlinesSignificant) {
        this.text = text;
        this.tokens = tokens.toArray(Token[]::new);
        this.newlinesSignificant = newlinesSignificant;
    }

    /** Sets whether newlines are significant, and returns the previous setting. */
    boolean setNewlinesSignificant(boolean significant) {
        boolean previous = newlinesSignificant;
        newlinesSignificant = significant;
        return previous;
    }

    Token peek() {
        return tokens[skipNewlines(position)];
    }

    /** Returns the token after {@link #peek}. */
    Token peekSecond() {
        int first = skipNewlines(position);
        return tokens[skipNewlines(Math.min(first + 1, tokens.length - 1))];
    }

    /** Returns the token after {@link #peekSecond}. Valid only while newlines are significant. */
    Token peekThird() {
        return tokens[Math.min(position + 2, tokens.length - 1)];
    }

    Token read() {
        int index = skipNewlines(position);
        position = Math.min(index + 1, tokens.length - 1);
        return tokens[index];
    }

    /** Returns the most recently consumed token. */
    Token lastRead() {
        return tokens[Math.max(0, position - 1)];
    }

    private int skipNewlines(int from) {
        if (newlinesSignificant) {
            return from;
        }
        int index = from;
        while (tokens[index].kind() == TokenKind.NEWLINE) {
            index++;
        }
        return index;
    }

    boolean isAt(TokenKind kind) {
        return peek().kind() == kind;
    }

    /** Returns whether the next token is the given name or operator. */
    boolean isAt(String expected) {
        return matches(peek(), expected);
    }

    boolean matches(Token token, String expected) {
        boolean isNameOrOperator = token.kind() == TokenKind.NAME || token.kind() == TokenKind.OPERATOR;
        return isNameOrOperator
                && token.end() - token.start() == expected.length()
                && text.startsWith(expected, token.start());
    }

    String textOf(Token token) {
        String tokenText = text.substring(token.start(), token.end());
        String interned = internedText.putIfAbsent(tokenText, tokenText);
        return interned == null ? tokenText : interned;
    }

    String fullText() {
        return text;
    }

    int index() {
        return position;
    }

    Token get(int index) {
        return tokens[index];
    }

    int size() {
        return tokens.length;
    }

    void jumpTo(int index) {
        position = Math.min(index, tokens.length - 1);
    }

    /** Describes a token for use in a message, either quoted as written or in words. */
    String describe(Token token) {
        return switch (token.kind()) {
            case NEWLINE -> "the end of the line";
            case END -> "the end of the file";
            case QUOTE_OPEN -> "a quoted string";
            case HEREDOC_OPEN -> "a heredoc";
            case QUOTE_CLOSE -> "the end of the string";
            case HEREDOC_CLOSE -> "the end of the heredoc";
            case TEXT -> "text";
            case NAME -> "the name \"" + textOf(token) + "\"";
            case NUMBER -> "the number " + textOf(token);
            default -> "\"" + textOf(token) + "\"";
        };
    }
}
