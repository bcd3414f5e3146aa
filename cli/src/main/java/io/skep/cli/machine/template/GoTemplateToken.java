package io.skep.cli.machine.template;

/**
 * A word of a template.
 *
 * @param text a text without its quotes, everything else as written
 */
record GoTemplateToken(Kind kind, String text) {

    /** What a token is. */
    enum Kind {
        /** Outside of braces. */
        TEXT,
        /** The end of an action. */
        CLOSE,
        /** A quoted text. */
        STRING,
        NUMBER,
        /** {@code .Name}, directly behind what it is a field of where {@link GoTemplateToken#text} says so. */
        FIELD,
        /** A lone dot. */
        DOT,
        /** With its dollar sign. */
        VARIABLE,
        WORD,
        /** {@code | ( ) , := =} */
        SIGN,
        /** White space within an action. */
        SPACE,
        END
    }

    boolean is(Kind expected, String word) {
        return kind == expected && text.equals(word);
    }
}
