package io.skep.plans.testing;

import io.skep.plans.core.config.eval.ExpressionSession;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.testing.TestRun.Assertion;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.Optional;

/** Evaluates the {@code assert} blocks of a test run and adds the failures to its {@link RunEvaluation}. */
public final class AssertionCheck {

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
                            .withValues(ConditionValues.of(condition, expressions)));
        } else if (!result.get()) {
            evaluation.fail(Diagnostic.error("Test assertion failed", errorMessage(assertion), condition.range())
                    .withValues(ConditionValues.of(condition, expressions)));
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
                .withValues(ConditionValues.of(condition, expressions));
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
}
