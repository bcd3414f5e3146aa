package io.skep.cli.testrunner;

import io.skep.plans.core.config.eval.ExpressionSession;
import io.skep.plans.hcl.diagnostic.DiagnosticValue;
import io.skep.plans.hcl.eval.ExpressionPrinter;
import io.skep.plans.hcl.syntax.Binary;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.Parentheses;
import io.skep.plans.hcl.syntax.Unary;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The values to show with a condition: those of its references, and of both sides where it compares. */
final class ConditionValues {

    private static final int LONGEST = 60;

    private final ExpressionSession expressions;
    private final Map<String, DiagnosticValue> shown = new LinkedHashMap<>();

    private ConditionValues(ExpressionSession expressions) {
        this.expressions = expressions;
    }

    static List<DiagnosticValue> of(Expression condition, ExpressionSession expressions) {
        ConditionValues values = new ConditionValues(expressions);
        expressions.shown(condition).forEach(each -> values.shown.put(each.expression(), each));
        values.sides(condition);
        return new ArrayList<>(values.shown.values());
    }

    private void sides(Expression expression) {
        switch (expression) {
            case Binary binary -> {
                side(binary.left());
                side(binary.right());
            }
            case Unary unary -> sides(unary.operand());
            case Parentheses parentheses -> sides(parentheses.inner());
            default -> {}
        }
    }

    private void side(Expression side) {
        String text = ExpressionPrinter.of(side);
        boolean parted = side instanceof Binary || side instanceof Unary || side instanceof Parentheses;
        if (parted) {
            sides(side);
        } else if (!(side instanceof Literal) && text.length() <= LONGEST && !shown.containsKey(text)) {
            expressions
                    .answer(side)
                    .value()
                    .ifPresent(value -> shown.put(text, new DiagnosticValue(text, ValuePrinter.brief(value))));
        }
    }
}
