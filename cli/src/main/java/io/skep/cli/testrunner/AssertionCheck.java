package io.skep.cli.testrunner;

import io.skep.cli.testrunner.TestRun.Assertion;
import io.skep.plans.core.config.eval.ExpressionSession;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.Optional;

/** Evaluates the {@code assert} blocks of a test run and adds the failures to its {@link RunEvaluation}. */
public final class AssertionCheck {

    private final ExpressionSession expressions;
    private final RunEvaluation judgement;
    private final boolean applied;

    /** @param applied whether the run has applied its plan */
    public AssertionCheck(ExpressionSession expressions, RunEvaluation judgement, boolean applied) {
        this.expressions = expressions;
        this.judgement = judgement;
        this.applied = applied;
    }

    public void check(Assertion assertion) {
        Expression condition = assertion.condition();
        Optional<Value> value = value(condition).map(OpaqueValues::revealed);
        if (value.isEmpty()) {
            return;
        }
        Optional<Boolean> truth = Conversions.toBool(value.get()).map(Value.Bool::truth);
        if (OpaqueValues.isLater(value.get())) {
            judgement.say(unknown(condition));
        } else if (truth.isEmpty()) {
            judgement.say(Diagnostic.error("Invalid condition", "A condition must be true or false.", condition.range())
                    .withValues(ConditionValues.of(condition, expressions)));
        } else if (!truth.get()) {
            judgement.fail(Diagnostic.error("Test assertion failed", message(assertion), condition.range())
                    .withValues(ConditionValues.of(condition, expressions)));
        }
    }

    private Optional<Value> value(Expression expression) {
        ExpressionSession.Answer answer = expressions.answer(expression);
        answer.problems().forEach(judgement::say);
        return answer.value();
    }

    private Diagnostic unknown(Expression condition) {
        Diagnostic unknown = Diagnostic.error(
                        "Condition is not known yet",
                        applied
                                ? "The condition refers to a resource that this run did not create."
                                : "The condition refers to a value that is known only after apply, but this run only plans.",
                        condition.range())
                .withValues(ConditionValues.of(condition, expressions));
        return applied ? unknown : unknown.withHint("Set command = apply, or use a value that is known during the plan.");
    }

    private String message(Assertion assertion) {
        return value(assertion.message())
                .map(text -> OpaqueValues.hasSecret(text)
                        ? "The error message is sensitive and is not shown."
                        : Conversions.toText(text).map(Value.Text::text).orElse("The error message is not known yet."))
                .orElse("The error message could not be evaluated.");
    }
}
