package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Binary;
import io.skep.plans.hcl.syntax.BinaryOperator;
import io.skep.plans.hcl.syntax.Conditional;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Unary;
import io.skep.plans.hcl.syntax.UnaryOperator;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parses conditionals and unary and binary operators. */
final class ExpressionParser {
    private static final Map<String, BinaryOperator> OPERATORS = Arrays.stream(BinaryOperator.values())
            .collect(Collectors.toMap(BinaryOperator::symbol, Function.identity()));

    private static final int LOWEST_PRECEDENCE = 1;

    private final ParseContext context;

    ExpressionParser(ParseContext context) {
        this.context = context;
    }

    /** Parses a complete expression. */
    Expression parse() {
        context.enter();
        try {
            Expression condition = parseBinary(LOWEST_PRECEDENCE);
            return context.tokens.isAt(TokenKind.QUESTION) ? parseConditional(condition) : condition;
        } finally {
            context.leave();
        }
    }

    private Expression parseConditional(Expression condition) {
        context.tokens.read();
        Expression whenTrue = parse();
        context.expect(
                TokenKind.COLON,
                "Missing \":\" in conditional",
                "A conditional is written \"condition ? value : other value\". " + TermParser.LINE_BREAK_ADVICE);
        Expression whenFalse = parse();
        return new Conditional(condition, whenTrue, whenFalse, condition.range().to(whenFalse.range()));
    }

    /** Parses binary operators of at least the given precedence, using precedence climbing. */
    private Expression parseBinary(int minPrecedence) {
        Expression left = parseUnary();
        BinaryOperator operator = nextOperator();
        while (operator != null && operator.precedence() >= minPrecedence) {
            Token operatorToken = context.tokens.read();
            Expression right = parseBinary(operator.precedence() + 1);
            left = new Binary(
                    left,
                    operator,
                    context.range(operatorToken),
                    right,
                    left.range().to(right.range()));
            operator = nextOperator();
        }
        return left;
    }

    private @Nullable BinaryOperator nextOperator() {
        Token token = context.tokens.peek();
        return token.kind() == TokenKind.OPERATOR ? OPERATORS.get(context.tokens.textOf(token)) : null;
    }

    private Expression parseUnary() {
        UnaryOperator operator =
                context.tokens.isAt("-") ? UnaryOperator.NEGATE : context.tokens.isAt("!") ? UnaryOperator.NOT : null;
        if (operator == null) {
            return context.traversals.parse();
        }
        context.enter();
        try {
            Token operatorToken = context.tokens.read();
            Expression operand = parseUnary();
            return new Unary(operator, operand, context.range(operatorToken).to(operand.range()));
        } finally {
            context.leave();
        }
    }
}
