package io.skep.plans.testing;

import io.skep.plans.core.config.eval.expression.ExpressionSession;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticValue;
import io.skep.plans.hcl.eval.ExpressionPrinter;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Binary;
import io.skep.plans.hcl.syntax.Expression.Parentheses;
import io.skep.plans.hcl.syntax.Expression.Unary;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.testing.TestRun.Assertion;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Evaluates the {@code assert} blocks of a test run and adds the failures to its {@link RunEvaluation}. */
public final class AssertionCheck {
    private static final int MAX_EXPRESSION_LENGTH = 60;

    private final ExpressionSession expressions;
    private final RunEvaluation evaluation;
    private final boolean applied;

    /**
     * Creates the check for one run.
     *
     * @param applied whether the run has applied its plan
     */
    public AssertionCheck(ExpressionSession expressions, RunEvaluation evaluation, boolean applied) {
        this.expressions = expressions;
        this.evaluation = evaluation;
        this.applied = applied;
    }

    public void check(Assertion assertion) {
        Expression condition = assertion.condition();
        Optional<Value> value = evaluate(condition).map(OpaqueValues::reveal);
        if (value.isEmpty()) {
            return;
        }
        Optional<Boolean> result = Conversions.toBool(value.get()).map(Value.Bool::truth);
        if (OpaqueValues.isUnknown(value.get())) {
            evaluation.report(unknownCondition(condition));
        } else if (result.isEmpty()) {
            evaluation.report(
                    Diagnostic.error("Invalid condition", "A condition must be true or false.", condition.range())
                            .withValues(valuesToShow(condition)));
        } else if (!result.get()) {
            evaluation.fail(Diagnostic.error("Test assertion failed", errorMessage(assertion), condition.range())
                    .withValues(valuesToShow(condition)));
        }
    }

    private Optional<Value> evaluate(Expression expression) {
        ExpressionSession.EvaluationResult result = expressions.evaluate(expression);
        result.diagnostics().forEach(evaluation::report);
        return result.value();
    }

    private Diagnostic unknownCondition(Expression condition) {
        Diagnostic diagnostic = Diagnostic.error(
                        "Condition is not known yet",
                        applied
                                ? "The condition refers to a resource that this run did not create."
                                : "The condition refers to a value that is known only after apply, but this run only plans.",
                        condition.range())
                .withValues(valuesToShow(condition));
        return applied
                ? diagnostic
                : diagnostic.withHint("Set command = apply, or use a value that is known during the plan.");
    }

    private String errorMessage(Assertion assertion) {
        return evaluate(assertion.message())
                .map(text -> OpaqueValues.containsSecret(text)
                        ? "The error message is sensitive and is not shown."
                        : Conversions.toText(text).map(Value.Text::text).orElse("The error message is not known yet."))
                .orElse("The error message could not be evaluated.");
    }

    /**
     * Collects the values to show with a failed condition: those of its references and of the operands of its comparisons.
     */
    private List<DiagnosticValue> valuesToShow(Expression condition) {
        Map<String, DiagnosticValue> collected = new LinkedHashMap<>();
        expressions.referencedValues(condition).forEach(reference -> collected.put(reference.expression(), reference));
        collectOperands(condition, collected);
        return new ArrayList<>(collected.values());
    }

    private void collectOperands(Expression expression, Map<String, DiagnosticValue> collected) {
        switch (expression) {
            case Binary binary -> {
                collectOperand(binary.left(), collected);
                collectOperand(binary.right(), collected);
            }
            case Unary unary -> collectOperands(unary.operand(), collected);
            case Parentheses parentheses -> collectOperands(parentheses.inner(), collected);
            default -> {}
        }
    }

    private void collectOperand(Expression operand, Map<String, DiagnosticValue> collected) {
        String text = ExpressionPrinter.print(operand);
        boolean isCompound = operand instanceof Binary || operand instanceof Unary || operand instanceof Parentheses;
        if (isCompound) {
            collectOperands(operand, collected);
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
