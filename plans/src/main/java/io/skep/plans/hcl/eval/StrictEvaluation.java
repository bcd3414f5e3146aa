package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Secret;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs operations that need the content of their operands. If an operand is unknown, the result is a {@link Later} for
 * the whole expression. If an operand is sensitive, the result is a {@link Secret}. If both apply, the result is a
 * {@code Later} that yields a secret once it is computed, because the secret is among its captured values.
 */
final class StrictEvaluation {

    private final Evaluator evaluator;

    StrictEvaluation(Evaluator evaluator) {
        this.evaluator = evaluator;
    }

    /** How deeply an operation inspects its operands. */
    enum Look {
        /** Only the operand itself; its elements are passed through unchanged. */
        TOP,
        /** The operand and all of its nested elements. */
        DEEP
    }

    /**
     * Applies an operation to its operands.
     *
     * @param parts the operand expressions, used to underline the one that an {@link OperandException} refers to
     */
    Value apply(
            Expression node,
            List<? extends Expression> parts,
            Scope scope,
            List<Value> operands,
            Look look,
            Function<List<Value>, Value> operation) {
        boolean secret = operands.stream()
                .anyMatch(value -> look == Look.DEEP ? OpaqueValues.hasSecret(value) : value instanceof Secret);
        boolean deep = secret || look == Look.DEEP;
        if (operands.stream().anyMatch(value -> deep ? OpaqueValues.hasLater(value) : OpaqueValues.isLater(value))) {
            return later(node, scope, operands);
        }
        if (!secret) {
            return run(node, parts, scope, operands, operation);
        }
        List<Value> revealed = operands.stream().map(OpaqueValues::revealed).toList();
        return secret(node, scope, hidingly(node, () -> run(node, parts, scope, revealed, operation)));
    }

    /** Returns an unknown value that depends on the same outputs as the operands. */
    Later later(Expression node, Scope scope, List<Value> operands) {
        return new Later(Captures.source(evaluator, node, scope), OpaqueValues.origins(operands));
    }

    /** Wraps the value of an expression in a secret. The value must not contain unknown parts. */
    Secret secret(Expression node, Scope scope, Value inner) {
        return new Secret(OpaqueValues.revealed(inner), Captures.source(evaluator, node, scope));
    }

    private Value run(
            Expression node,
            List<? extends Expression> parts,
            Scope scope,
            List<Value> operands,
            Function<List<Value>, Value> operation) {
        try {
            Value result = operation.apply(operands);
            evaluator.budget().made(result, node.range());
            return result;
        } catch (OperandException problem) {
            boolean part = problem.operand() >= 0 && !parts.isEmpty();
            Expression subject = part ? parts.get(Math.min(problem.operand(), parts.size() - 1)) : node;
            Diagnostic diagnostic = Diagnostic.error(problem.summary(), problem.detail(), subject.range());
            String hint = problem.hint();
            throw EvaluationFailures.of(hint == null ? diagnostic : diagnostic.withHint(hint), node, scope);
        }
    }

    /**
     * Runs an operation on sensitive values. The detail and hint of a diagnostic could quote those values, so they are
     * replaced with a generic message.
     */
    static Value hidingly(Expression node, Supplier<Value> operation) {
        try {
            return operation.get();
        } catch (EvaluationFailure failure) {
            throw new EvaluationFailure(failure.diagnostics().stream()
                    .map(told -> Diagnostic.error(
                                    told.summary(),
                                    "The details are not shown because the operation involves a sensitive value.",
                                    told.subject().orElse(node.range()))
                            .withValues(told.values()))
                    .toList());
        }
    }
}
