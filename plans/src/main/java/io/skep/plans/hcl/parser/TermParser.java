package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.parser.ParseContext.ParseAbort;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.Parentheses;
import io.skep.plans.hcl.syntax.Expression.Splat;
import io.skep.plans.hcl.syntax.Expression.SplatItem;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;

/** Parses terms (literals, names, calls, parentheses, strings and collections) and the traversal steps after them. */
final class TermParser {
    static final String LINE_BREAK_ADVICE = "To continue on another line, put parentheses around the whole expression.";
    private static final String INVALID_ATTRIBUTE_SUMMARY = "Invalid attribute name";

    private final ParseContext context;

    TermParser(ParseContext context) {
        this.context = context;
    }

    private Expression parseTerm() {
        Token next = context.tokens.peek();
        return switch (next.kind()) {
            case NUMBER -> parseNumber();
            case NAME -> parseNameOrCall();
            case QUOTE_OPEN -> context.templates.parseQuoted();
            case HEREDOC_OPEN -> context.templates.parseHeredoc();
            case PARENTHESIS_OPEN -> parseParentheses();
            case BRACKET_OPEN -> context.collections.parseTuple();
            case BRACE_OPEN -> context.collections.parseObject();
            default -> throw failMissingExpression(next);
        };
    }

    private Expression parseNumber() {
        Token token = context.tokens.read();
        return new Literal.Decimal(context.tokens.textOf(token), context.range(token));
    }

    private Expression parseNameOrCall() {
        Token following = context.tokens.peekSecond();
        if (following.kind() == TokenKind.PARENTHESIS_OPEN || following.kind() == TokenKind.DOUBLE_COLON) {
            return parseCall();
        }
        Token name = context.tokens.read();
        SourceRange range = context.range(name);
        String text = context.tokens.textOf(name);
        return switch (text) {
            case "true" -> new Literal.Bool(true, range);
            case "false" -> new Literal.Bool(false, range);
            case "null" -> new Literal.Null(range);
            default -> new Variable(text, range);
        };
    }

    private Expression parseParentheses() {
        Token open = context.tokens.read();
        boolean wereNewlinesSignificant = context.tokens.setNewlinesSignificant(false);
        try {
            Expression inner = context.expressions.parse();
            context.failIfUnclosed(open, "parenthesis");
            Token close = context.expect(
                    TokenKind.PARENTHESIS_CLOSE,
                    "Missing closing parenthesis",
                    "The parenthesis opened on line "
                            + context.range(open).start().line() + " must be closed with \")\" here.");
            return new Parentheses(inner, context.range(open, close));
        } finally {
            context.tokens.setNewlinesSignificant(wereNewlinesSignificant);
        }
    }

    private ParseAbort failMissingExpression(Token found) {
        String summary = "Missing expression";
        if (found.kind() == TokenKind.NEWLINE || found.kind() == TokenKind.END) {
            return context.fail(Diagnostic.error(
                    summary,
                    "Expected a value, but found " + context.tokens.describe(found) + ". " + LINE_BREAK_ADVICE,
                    context.range(found)));
        }
        return context.fail(summary, "Expected a value, such as a quoted string, a number, a name or a list.");
    }

    private Expression parseCall() {
        Token first = context.tokens.read();
        Token last = first;
        StringBuilder name = new StringBuilder(context.tokens.textOf(first));
        while (context.tokens.isAt(TokenKind.DOUBLE_COLON)) {
            context.tokens.read();
            last = context.expect(
                    TokenKind.NAME, "Invalid function name", "Expected the rest of the function name after \"::\".");
            name.append("::").append(context.tokens.textOf(last));
        }
        Token open = context.expect(
                TokenKind.PARENTHESIS_OPEN,
                "Missing opening parenthesis",
                "Function arguments must be enclosed in parentheses.");
        return parseArguments(name.toString(), context.range(first, last), open);
    }

    private Expression parseArguments(String name, SourceRange nameRange, Token open) {
        List<Expression> arguments = new ArrayList<>();
        boolean expandFinal = false;
        boolean wereNewlinesSignificant = context.tokens.setNewlinesSignificant(false);
        try {
            while (!context.tokens.isAt(TokenKind.PARENTHESIS_CLOSE)) {
                context.failIfUnclosed(open, "call");
                arguments.add(context.expressions.parse());
                context.failIfUnclosed(open, "call");
                if (context.tokens.isAt(TokenKind.ELLIPSIS)) {
                    context.tokens.read();
                    expandFinal = true;
                    requireClosingParenthesis();
                } else if (!context.tokens.isAt(TokenKind.PARENTHESIS_CLOSE)) {
                    context.expect(
                            TokenKind.COMMA,
                            "Missing comma",
                            "Arguments of " + name + "(), called on line "
                                    + context.range(open).start().line()
                                    + ", must be separated by commas and followed by \")\".");
                }
            }
            Token close = context.tokens.read();
            return new FunctionCall(
                    context.dialect.qualify(name),
                    nameRange,
                    arguments,
                    expandFinal,
                    nameRange.to(context.range(close)));
        } finally {
            context.tokens.setNewlinesSignificant(wereNewlinesSignificant);
        }
    }

    private void requireClosingParenthesis() {
        if (!context.tokens.isAt(TokenKind.PARENTHESIS_CLOSE)) {
            throw context.fail(
                    "Missing closing parenthesis",
                    "Only the last argument can be expanded with \"...\", so \")\" must follow.");
        }
    }

    /** Parses a term and the traversal steps after it: attribute accesses, indexes and splats. */
    Expression parseTraversal() {
        return parseSteps(parseTerm());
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
        return new Splat(
                source,
                itemExpression,
                /* attributesOnly= */ true,
                source.range().to(itemExpression.range()));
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
            return new Splat(
                    source,
                    itemExpression,
                    /* attributesOnly= */ false,
                    source.range().to(itemExpression.range()));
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
