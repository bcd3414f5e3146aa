package io.skep.plans.hcl.lexer;

/**
 * A span of the text from {@code start} (inclusive) to {@code end} (exclusive), in {@code char} offsets. Only
 * whitespace and comments can occur between two tokens.
 */
public record Token(TokenKind kind, int start, int end) {}
