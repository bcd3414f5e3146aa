package io.skep.plans.testing;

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

/**
 * Collects the values to show with a failed condition: those of its references and of the operands of its comparisons.
 */
final class ConditionValues {

    private static final int MAX_EXPRESSION_LENGTH = 60;

    private final ExpressionSession expressions;
    private final Map<String, DiagnosticValue> collected = new LinkedHashMap<>();

    private ConditionValues(ExpressionSession expressions) {
        this.expressions = expressions;
    }

    static List<DiagnosticValue> of(Expression condition, ExpressionSession expressions) {
        ConditionValues values = new ConditionValues(expressions);
        expressions
                .referencedValues(condition)
                .forEach(reference -> values.collected.put(reference.expression(), reference));
        values.collectOperands(condition);
        return new ArrayList<>(values.collected.values());
    }

    private void collectOperands(Expression expression) {
        switch (expression) {
            case Binary binary -> {
                collectOperand(binary.left());
                collectOperand(binary.right());
            }
            case Unary unary -> collectOperands(unary.operand());
            case Parentheses parentheses -> collectOperands(parentheses.inner());
            default -> {}
        }
    }

    private void collectOperand(Expression operand) {
        String text = ExpressionPrinter.print(operand);
        boolean isCompound = operand instanceof Binary || operand instanceof Unary || operand instanceof Parentheses;
        if (isCompound) {
            collectOperands(operand);
        } else if (!(operand instanceof Literal)
                && text.length() <= MAX_EXPRESSION_LENGTH
                && !collected.containsKey(text)) {
            expressions
                    .evaluate(operand)
                    .value()
                    .ifPresent(value -> collected.put(text, new DiagnosticValue(text, ValuePrinter.summarize(value))));
        }
    }
}
