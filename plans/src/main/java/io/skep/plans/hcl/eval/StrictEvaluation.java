package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Applies strict operations: operators and functions that need the actual values of their operands. If an operand is
 * unknown, the result is a {@link Later} for the whole expression. If an operand is sensitive, the result is a {@link
 * Secret}. If both apply, the result is a {@code Later} that yields a secret once it is computed, because the secret is
 * among its captured values.
 */
final class StrictEvaluation {

    private final Evaluator evaluator;
    private final List<Watch> watched = new ArrayList<>();

    private record Watch(SourceRange range, List<Value> deferred) {}

    StrictEvaluation(Evaluator evaluator) {
        this.evaluator = evaluator;
    }

    /** How deeply an operation inspects its operands. */
    enum OperandDepth {
        /** Only the operand itself; its elements are passed through unchanged. */
        SHALLOW,
        /** The operand and all of its nested elements. */
        DEEP
    }

    /**
     * Applies an operation to its operands.
     *
     * @param operandExpressions the operand expressions, used to underline the one that an {@link OperandException} refers to
     */
    Value apply(
            Expression node,
            List<? extends Expression> operandExpressions,
            Scope scope,
            List<Value> operands,
            OperandDepth depth,
            Function<List<Value>, Value> operation) {
        return apply(node, operandExpressions, scope, operands, depth, Outline.NONE, operation);
    }

    /**
     * Applies an operation whose result has a known outline. The operation may return {@link OpaqueValues#UNKNOWN} for any part
     * of its result.
     */
    Value apply(
            Expression node,
            List<? extends Expression> operandExpressions,
            Scope scope,
            List<Value> operands,
            OperandDepth depth,
            Outline result,
            Function<List<Value>, Value> operation) {
        if (depth == OperandDepth.SHALLOW
                && (operands.stream().anyMatch(this::hasSensitiveParts)
                        || (evaluator.isReevaluating()
                                && operands.stream().anyMatch(Secret.class::isInstance)
                                && operands.stream().noneMatch(OpaqueValues::isUnknown)
                                && operands.stream().anyMatch(OpaqueValues::containsUnknown)))) {
            return applyToParts(
                    node,
                    scope,
                    operands,
                    operands.stream()
                            .map(this::partsOrWhole)
                            .map(Values::revealed)
                            .toList(),
                    operation);
        }
        boolean isSensitive = operands.stream()
                .anyMatch(value ->
                        depth == OperandDepth.DEEP ? OpaqueValues.containsSecret(value) : value instanceof Secret);
        boolean deep = isSensitive || depth == OperandDepth.DEEP;
        if (operands.stream()
                .anyMatch(value -> deep ? OpaqueValues.containsUnknown(value) : OpaqueValues.isUnknown(value))) {
            return defer(node, scope, operands, result);
        }
        if (!isSensitive) {
            Value value = run(node, operandExpressions, scope, operands, operation);
            return deep ? value : deferParts(node, scope, operands, value);
        }
        List<Value> revealed = operands.stream().map(OpaqueValues::reveal).toList();
        return wrapSensitive(
                node, scope, runRedacted(node, () -> run(node, operandExpressions, scope, revealed, operation)));
    }

    /**
     * Returns an unknown value for the expression, to be computed once the resource outputs that the operands depend on
     * are known.
     */
    Later defer(Expression node, Scope scope, List<Value> operands) {
        return defer(node, scope, operands, Outline.NONE);
    }

    Later defer(Expression node, Scope scope, List<Value> operands, Outline outline) {
        Later later = new Later(
                Captures.captureUnknown(evaluator, node, scope),
                OpaqueValues.origins(operands),
                evaluator.isReevaluating() ? outline.asPlanned() : outline);
        if (!evaluator.isReevaluating()) {
            noteMayFail(node, later);
        }
        return later;
    }

    /** Tells each {@code try} around an expression that it may still fail because of an unknown value. */
    void noteMayFail(Expression node, Value unknown) {
        watched.stream()
                .filter(watch -> watch.range().contains(node.range()))
                .forEach(watch -> watch.deferred().add(unknown));
    }

    /**
     * Returns the value of an expression, followed by the parts of it that were deferred. One of those may still fail, even if the
     * value does not need it. Once the plan has been asked, a discarded part no longer counts, as in Terraform.
     */
    List<Value> evaluateWithDeferred(Expression expression, Scope scope) {
        List<Value> parts = new ArrayList<>();
        watched.add(new Watch(expression.range(), parts));
        try {
            parts.addFirst(evaluator.evaluateOrThrow(expression, scope));
            return parts;
        } finally {
            watched.removeLast();
        }
    }

    /** Returns whether a value is a sensitive collection that is unknown only because some of its elements are. */
    boolean hasSensitiveParts(Value value) {
        return evaluator.isReevaluating()
                && value instanceof Later later
                && !(later.outline().sensitiveParts() instanceof Value.Nothing);
    }

    Value partsOrWhole(Value value) {
        return hasSensitiveParts(value) ? ((Later) value).outline().sensitiveParts() : value;
    }

    /** Returns a collection in the form in which a loop can go over its known elements. */
    Value iterable(Value collection) {
        return hasSensitiveParts(collection)
                ? new Secret(partsOrWhole(collection), ((Later) collection).source())
                : collection;
    }

    /** One new element of a sensitive collection must not make the others unknown, which would replace what uses them. */
    Value applyToParts(
            Expression node,
            Scope scope,
            List<Value> operands,
            List<Value> parts,
            Function<List<Value>, Value> operation) {

        Value result;
        try {
            result = parts.stream().anyMatch(OpaqueValues::isUnknown) ? OpaqueValues.UNKNOWN : operation.apply(parts);
        } catch (OperandException _) {
            result = OpaqueValues.UNKNOWN; // The error is reported without its details once the value is known.
        }
        return OpaqueValues.containsUnknown(result)
                ? defer(node, scope, operands, Outline.ofSensitive(result))
                : wrapSensitive(node, scope, result);
    }

    /** Returns a result in which each {@link OpaqueValues#UNKNOWN} is that part of the deferred expression. */
    Value deferParts(Expression node, Scope scope, List<Value> operands, Value result) {
        if (!evaluator.isReevaluating()
                && OpaqueValues.leaves(result)
                                .filter(OpaqueValues.UNKNOWN::equals)
                                .count()
                        > OpaqueValues.MAX_PARTS) {
            return defer(node, scope, operands, Outline.ofResult(Value.NOTHING));
        }
        return OpaqueValues.withPartsOf(() -> defer(node, scope, operands), result);
    }

    /** Wraps the value of an expression in a secret. The value must not contain unknown parts. */
    Secret wrapSensitive(Expression node, Scope scope, Value inner) {
        return evaluator
                .sensitiveValues()
                .add(new Secret(OpaqueValues.reveal(inner), Captures.captureSource(evaluator, node, scope)));
    }

    Value run(
            Expression node,
            List<? extends Expression> operandExpressions,
            Scope scope,
            List<Value> operands,
            Function<List<Value>, Value> operation) {
        try {
            Value result = operation.apply(operands);
            evaluator.budget().chargeValue(result, node.range());
            return result;
        } catch (OperandException e) {
            boolean blamesOperand = e.operandIndex() >= 0 && !operandExpressions.isEmpty();
            Expression subject = blamesOperand
                    ? operandExpressions.get(Math.min(e.operandIndex(), operandExpressions.size() - 1))
                    : node;
            Diagnostic diagnostic = Diagnostic.error(e.summary(), e.detail(), subject.range());
            String hint = e.hint();
            throw EvaluationFailure.of(hint == null ? diagnostic : diagnostic.withHint(hint), node, scope);
        }
    }

    /**
     * Runs an operation on sensitive values. The detail and hint of a diagnostic could quote those values, so they are
     * replaced with a generic message.
     */
    static Value runRedacted(Expression node, Supplier<Value> operation) {
        try {
            return operation.get();
        } catch (EvaluationFailure failure) {
            throw new EvaluationFailure(failure.diagnostics().stream()
                    .map(diagnostic -> Diagnostic.error(
                                    diagnostic.summary(),
                                    "The details are not shown because the operation involves a sensitive value.",
                                    diagnostic.subject().orElse(node.range()))
                            .withValues(diagnostic.values()))
                    .toList());
        }
    }
}
