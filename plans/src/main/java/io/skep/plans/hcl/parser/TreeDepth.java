package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Expression;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * Limits the height of expression trees. Long chains such as {@code 1 + 1 + 1 ...} are parsed in a loop, but produce a
 * tree as tall as the chain is long, which would overflow the stack of code that walks the tree recursively.
 */
final class TreeDepth {
    private static final int MAX_HEIGHT = 1000;

    private record Node(Expression expression, int height) {}

    private TreeDepth() {}

    static Expression parseAndCheck(ParseContext context, Supplier<Expression> parser) {
        int start = context.tokens.index();
        Expression expression = parser.get();
        // A tree cannot be taller than its number of tokens, so nearly all expressions skip the check.
        if (context.tokens.index() - start > MAX_HEIGHT) {
            check(context, expression);
        }
        return expression;
    }

    private static void check(ParseContext context, Expression root) {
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
