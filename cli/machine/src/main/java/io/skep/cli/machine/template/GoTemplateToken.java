package io.skep.cli.machine.template;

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
