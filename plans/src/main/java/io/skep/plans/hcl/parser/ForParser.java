package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ForObject;
import io.skep.plans.hcl.syntax.Expression.ForTuple;
import io.skep.plans.hcl.syntax.LoopHeader;
import org.jspecify.annotations.Nullable;

/**
 * Parses for-expressions in brackets and braces, and the header that they share with the {@code for} template
 * directive.
 */
final class ForParser {
    static final String SUMMARY = "Invalid for-expression";

    private final ParseContext context;

    ForParser(ParseContext context) {
        this.context = context;
    }

    Expression parseTuple(Token open) {
        LoopHeader header = parseHeaderAndColon();
        Expression value = context.expressions.parse();
        if (context.tokens.isAt(TokenKind.ARROW)) {
            throw context.fail(
                    SUMMARY,
                    "A for-expression in brackets produces a list, which has no keys. Use braces to produce an object.");
        }
        Expression condition = parseCondition();
        Token close = readClosingBracket(TokenKind.BRACKET_CLOSE, "]", open);
        return new ForTuple(header, value, condition, context.range(open, close));
    }

    Expression parseObject(Token open) {
        LoopHeader header = parseHeaderAndColon();
        Expression key = context.expressions.parse();
        context.expect(
                TokenKind.ARROW,
                SUMMARY,
                "A for-expression in braces produces an object and requires \"key => value\"."
                        + " Use brackets to produce a list.");
        Expression value = context.expressions.parse();
        boolean grouping = context.tokens.isAt(TokenKind.ELLIPSIS);
        if (grouping) {
            context.tokens.read();
        }
        Expression condition = parseCondition();
        Token close = readClosingBracket(TokenKind.BRACE_CLOSE, "}", open);
        return new ForObject(header, key, value, grouping, condition, context.range(open, close));
    }

    /** Parses the header, from {@code for} to the end of the collection expression. */
    LoopHeader parseHeader() {
        context.tokens.read();
        String first = readVariableName();
        String second = null;
        if (context.tokens.isAt(TokenKind.COMMA)) {
            context.tokens.read();
            second = readVariableName();
        }
        if (!context.tokens.isAt("in")) {
            throw context.fail(SUMMARY, "Expected \"in\" and a collection after the variable names.");
        }
        context.tokens.read();
        Expression collection = context.expressions.parse();
        return second == null ? new LoopHeader(null, first, collection) : new LoopHeader(first, second, collection);
    }

    private LoopHeader parseHeaderAndColon() {
        LoopHeader header = parseHeader();
        context.expect(TokenKind.COLON, SUMMARY, "Expected a colon and the result expression after the collection.");
        return header;
    }

    private String readVariableName() {
        return context.tokens.textOf(context.expect(
                TokenKind.NAME, SUMMARY, "Expected one or two variable names, separated by a comma, after \"for\"."));
    }

    private @Nullable Expression parseCondition() {
        if (!context.tokens.isAt("if")) {
            return null;
        }
        context.tokens.read();
        return context.expressions.parse();
    }

    private Token readClosingBracket(TokenKind kind, String bracket, Token open) {
        return context.expect(
                kind,
                SUMMARY,
                "The for-expression opened on line "
                        + context.range(open).start().line() + " must end with \"" + bracket + "\" here.");
    }
}
