package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.AttributeSplat;
import io.skep.plans.hcl.syntax.Expression.FullSplat;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.SplatItem;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;

/** Parses a term and the traversal steps after it: attribute accesses, indexes and splats. */
final class TraversalParser {
    private static final String INVALID_ATTRIBUTE_SUMMARY = "Invalid attribute name";

    private final ParseContext context;

    TraversalParser(ParseContext context) {
        this.context = context;
    }

    Expression parse() {
        return parseSteps(context.terms.parse());
    }

    private Expression parseSteps(Expression start) {
        Expression source = start;
        while (true) {
            if (context.tokens.isAt(TokenKind.BRACKET_OPEN)) {
                source = parseBracketStep(source);
            } else if (context.tokens.isAt(TokenKind.DOT)) {
                source = parseDotStep(source);
            } else {
                return source;
            }
        }
    }

    private Expression parseDotStep(Expression source) {
        Token dot = context.tokens.read();
        if (!context.tokens.isAt("*")) {
            return parseAttribute(source, dot);
        }
        Token star = context.tokens.read();
        Expression itemExpression = new SplatItem(context.range(dot, star));
        while (context.tokens.isAt(TokenKind.DOT)) {
            Token next = context.tokens.read();
            if (context.tokens.isAt("*")) {
                throw context.fail(Diagnostic.error(
                        "Splat inside a splat",
                        "\".*\" cannot follow another \".*\". Use \"[*]\", or a for-expression.",
                        context.range(next, context.tokens.peek())));
            }
            itemExpression = parseAttribute(itemExpression, next);
        }
        return new AttributeSplat(source, itemExpression, source.range().to(itemExpression.range()));
    }

    private Expression parseAttribute(Expression source, Token dot) {
        Token name = context.tokens.peek();
        SourceRange range = context.range(name);
        if (name.kind() == TokenKind.NUMBER) {
            return parseLegacyIndex(source, context.tokens.read());
        }
        if (name.kind() != TokenKind.NAME) {
            String detail = name.kind() == TokenKind.QUOTE_OPEN || name.kind() == TokenKind.INTERPOLATION_OPEN
                    ? "After a dot, write the attribute name without quotes. If the name contains other characters,"
                            + " use brackets instead of the dot: [\"name\"]."
                    : "Expected an attribute name after the dot, but found " + context.tokens.describe(name) + ".";
            throw context.fail(Diagnostic.error(INVALID_ATTRIBUTE_SUMMARY, detail, context.range(dot)));
        }
        context.tokens.read();
        return new GetAttribute(
                source, context.tokens.textOf(name), range, source.range().to(range));
    }

    /**
     * Parses the legacy index syntax {@code list.0}. In {@code list.0.1} the lexer sees the number 0.1, which is
     * rejected as in Terraform.
     */
    private Expression parseLegacyIndex(Expression source, Token number) {
        String text = context.tokens.textOf(number);
        SourceRange range = context.range(number);
        if (source instanceof Literal.Decimal) {
            throw context.fail(Diagnostic.error(
                    "Missing quotes",
                    "This is neither a number nor a reference. Write addresses, versions and other text in quotes.",
                    source.range().to(range)));
        }
        if (!text.chars().allMatch(Character::isDigit)) {
            throw context.fail(Diagnostic.error(
                    INVALID_ATTRIBUTE_SUMMARY,
                    "Only a single whole number may follow a dot. Use brackets to index: " + "["
                            + text.replace(".", "][") + "].",
                    range));
        }
        Expression key = new Literal.Decimal(text, range);
        return new GetIndex(source, key, true, source.range().to(range));
    }

    private Expression parseBracketStep(Expression source) {
        Token open = context.tokens.read();
        boolean wereNewlinesSignificant = context.tokens.setNewlinesSignificant(false);
        Token close;
        try {
            if (!context.tokens.isAt("*") || context.tokens.peekSecond().kind() != TokenKind.BRACKET_CLOSE) {
                return parseIndex(source, open);
            }
            context.tokens.read();
            close = context.tokens.read();
        } finally {
            context.tokens.setNewlinesSignificant(wereNewlinesSignificant);
        }
        return parseFullSplat(source, context.range(open, close));
    }

    private Expression parseFullSplat(Expression source, SourceRange operatorRange) {
        context.enter();
        try {
            Expression itemExpression = parseSteps(new SplatItem(operatorRange));
            return new FullSplat(source, itemExpression, source.range().to(itemExpression.range()));
        } finally {
            context.leave();
        }
    }

    private Expression parseIndex(Expression source, Token open) {
        Expression key = context.expressions.parse();
        Token close = context.expect(
                TokenKind.BRACKET_CLOSE,
                "Missing closing bracket on index",
                "The bracket opened on line " + context.range(open).start().line()
                        + " must be closed with \"]\" here.");
        return new GetIndex(source, key, false, source.range().to(context.range(close)));
    }
}
