package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.Parentheses;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;

/** Parses terms, the innermost level of the grammar: literals, names, calls, parentheses, strings and collections. */
final class TermParser {
    static final String LINE_BREAK_ADVICE = "To continue on another line, put parentheses around the whole expression.";

    private final ParseContext context;

    TermParser(ParseContext context) {
        this.context = context;
    }

    Expression parse() {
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
            return new FunctionCall(name, nameRange, arguments, expandFinal, nameRange.to(context.range(close)));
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
}
