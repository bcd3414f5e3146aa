package io.skep.plans.hcl.lexer;

/** The kinds of token that the lexer produces. */
public enum TokenKind {
    NAME,
    NUMBER,
    QUOTE_OPEN,
    QUOTE_CLOSE,
    HEREDOC_OPEN,
    HEREDOC_CLOSE,
    /** Raw template text with unresolved escapes. Heredocs and bare templates have one such token per line. */
    TEXT,
    /** <code>${</code> or <code>${~</code>. */
    INTERPOLATION_OPEN,
    /** <code>%{</code> or <code>%{~</code>. */
    DIRECTIVE_OPEN,
    /** The <code>}</code> or <code>~}</code> that closes an interpolation or a directive. */
    SEQUENCE_CLOSE,
    NEWLINE,
    END,
    BRACE_OPEN,
    BRACE_CLOSE,
    BRACKET_OPEN,
    BRACKET_CLOSE,
    PARENTHESIS_OPEN,
    PARENTHESIS_CLOSE,
    DOT,
    COMMA,
    COLON,
    DOUBLE_COLON,
    QUESTION,
    ASSIGN,
    ARROW,
    ELLIPSIS,
    OPERATOR,
    /** A comment, without the newline after it. Produced only by {@link io.skep.plans.hcl.parser.HclSyntax#tokens}. */
    COMMENT,
    /** Invalid characters, which the lexer has already reported. */
    INVALID;

    /** Returns whether this kind opens a construct that another token must close. */
    public boolean isOpening() {
        return switch (this) {
            case BRACE_OPEN,
                    BRACKET_OPEN,
                    PARENTHESIS_OPEN,
                    QUOTE_OPEN,
                    HEREDOC_OPEN,
                    INTERPOLATION_OPEN,
                    DIRECTIVE_OPEN -> true;
            default -> false;
        };
    }

    /** Returns whether this kind closes a construct that another token opened. */
    public boolean isClosing() {
        return switch (this) {
            case BRACE_CLOSE, BRACKET_CLOSE, PARENTHESIS_CLOSE, QUOTE_CLOSE, HEREDOC_CLOSE, SEQUENCE_CLOSE -> true;
            default -> false;
        };
    }
}
