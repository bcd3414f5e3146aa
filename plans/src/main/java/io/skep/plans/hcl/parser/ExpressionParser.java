package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.BinaryOperator;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Binary;
import io.skep.plans.hcl.syntax.Expression.Conditional;
import io.skep.plans.hcl.syntax.Expression.Unary;
import io.skep.plans.hcl.syntax.UnaryOperator;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parses conditionals and unary and binary operators. */
final class ExpressionParser {
    private static final Map<String, BinaryOperator> OPERATORS = Arrays.stream(BinaryOperator.values())
            .collect(Collectors.toMap(BinaryOperator::symbol, Function.identity()));

    private static final int LOWEST_PRECEDENCE = 1;
    private static final int MAX_HEIGHT = 1000;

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
            context.tokens.read();
            Expression right = parseBinary(operator.precedence() + 1);
            left = new Binary(left, operator, right, left.range().to(right.range()));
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
            return context.terms.parseTraversal();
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

    private record Node(Expression expression, int height) {}

    /**
     * Limits the height of expression trees. Long chains such as {@code 1 + 1 + 1 ...} are parsed in a loop, but produce a
     * tree as tall as the chain is long, which would overflow the stack of code that walks the tree recursively.
     */
    Expression parseAndCheck(Supplier<Expression> parser) {
        int start = context.tokens.index();
        Expression expression = parser.get();
        // A tree cannot be taller than its number of tokens, so nearly all expressions skip the check.
        if (context.tokens.index() - start > MAX_HEIGHT) {
            checkHeight(expression);
        }
        return expression;
    }

    private void checkHeight(Expression root) {
        Deque<Node> pending = new ArrayDeque<>();
        pending.push(new Node(root, 1));
        while (!pending.isEmpty()) {
            Node node = pending.pop();
            if (node.height() > MAX_HEIGHT) {
                throw context.fail(Diagnostic.error(
                        "Expression too long",
                        "This expression chains more than " + MAX_HEIGHT
                                + " operators or traversal steps. Use a list or locals to split it up.",
                        root.range()));
            }
            node.expression().children().forEach(child -> pending.push(new Node(child, node.height() + 1)));
        }
    }
}
