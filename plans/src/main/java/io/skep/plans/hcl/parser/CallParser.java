package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.FunctionCall;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;

/** Parses function calls. */
final class CallParser {
    private final ParseContext context;

    CallParser(ParseContext context) {
        this.context = context;
    }

    Expression parse() {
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
