package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.eval.StrictEvaluation.OperandDepth;
import io.skep.plans.hcl.syntax.Binary;
import io.skep.plans.hcl.syntax.BinaryOperator;
import io.skep.plans.hcl.syntax.Conditional;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.ForTuple;
import io.skep.plans.hcl.syntax.TupleConstructor;
import io.skep.plans.hcl.syntax.Unary;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Unification;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Evaluates unary, binary and conditional expressions. */
final class OperatorEvaluator {

    private final Evaluator evaluator;
    private final StrictEvaluation strict;

    OperatorEvaluator(Evaluator evaluator, StrictEvaluation strict) {
        this.evaluator = evaluator;
        this.strict = strict;
    }

    Value evaluateUnary(Unary unary, Scope scope) {
        Value operand = evaluator.evaluateOrThrow(unary.operand(), scope);
        return strict.apply(
                unary,
                List.of(unary.operand()),
                scope,
                List.of(operand),
                OperandDepth.SHALLOW,
                operands -> Arithmetic.applyUnary(unary.operator(), operands.getFirst()));
    }

    Value evaluateBinary(Binary binary, Scope scope) {
        if (binary.operator() == BinaryOperator.AND || binary.operator() == BinaryOperator.OR) {
            return evaluateLogical(binary, scope);
        }
        List<Value> operands = evaluateOperands(binary, scope);
        boolean isEquality = binary.operator() == BinaryOperator.EQUAL || binary.operator() == BinaryOperator.NOT_EQUAL;
        return strict.apply(
                binary,
                List.of(binary.left(), binary.right()),
                scope,
                operands,
                isEquality ? OperandDepth.DEEP : OperandDepth.SHALLOW,
                values -> Arithmetic.applyBinary(binary.operator(), values.get(0), values.get(1)));
    }

    private List<Value> evaluateOperands(Binary binary, Scope scope) {
        List<Value> values = new ArrayList<>();
        List<EvaluationFailure> failures = new ArrayList<>();
        for (Expression operand : List.of(binary.left(), binary.right())) {
            try {
                values.add(evaluator.evaluateOrThrow(operand, scope));
            } catch (EvaluationFailure failure) {
                failures.add(failure);
            }
        }
        if (!failures.isEmpty()) {
            throw EvaluationFailures.combine(failures);
        }
        return values;
    }

    private Value evaluateLogical(Binary binary, Scope scope) {
        Value left = evaluator.evaluateOrThrow(binary.left(), scope);
        boolean shortCircuitValue = binary.operator() == BinaryOperator.OR;
        if (!OpaqueValues.containsUnknown(left)) {
            boolean isTrue = requireBool(OpaqueValues.reveal(left), binary.left(), scope);
            if (isTrue == shortCircuitValue) {
                Bool result = new Bool(shortCircuitValue);
                return left instanceof Secret ? strict.wrapSensitive(binary, scope, result) : result;
            }
        }
        Value right = evaluator.evaluateOrThrow(binary.right(), scope);
        return strict.apply(
                binary,
                List.of(binary.left(), binary.right()),
                scope,
                List.of(left, right),
                OperandDepth.SHALLOW,
                values -> new Bool(requireBool(values.get(1), binary.right(), scope)));
    }

    Value evaluateConditional(Conditional conditional, Scope scope) {
        Value condition = evaluator.evaluateOrThrow(conditional.condition(), scope);
        if (OpaqueValues.containsUnknown(condition)) {
            Value whenTrue = evaluator.evaluateOrThrow(conditional.whenTrue(), scope);
            Value whenFalse = evaluator.evaluateOrThrow(conditional.whenFalse(), scope);
            return strict.defer(conditional, scope, List.of(condition, whenTrue, whenFalse));
        }
        boolean isTrue = requireBool(OpaqueValues.reveal(condition), conditional.condition(), scope);
        Value selected = evaluator.evaluateOrThrow(isTrue ? conditional.whenTrue() : conditional.whenFalse(), scope);
        Value result = unifyBranches(conditional, scope, selected, isTrue);
        if (!(condition instanceof Secret)) {
            return result;
        }
        return OpaqueValues.containsUnknown(result)
                ? strict.defer(conditional, scope, List.of(result))
                : strict.wrapSensitive(conditional, scope, result);
    }

    /**
     * Converts the selected result to the type it has in common with the other branch. If the other branch fails to
     * evaluate, returns the result unchanged.
     */
    private Value unifyBranches(Conditional conditional, Scope scope, Value selected, boolean isTrue) {
        Value other;
        try {
            other = evaluator.evaluateOrThrow(isTrue ? conditional.whenFalse() : conditional.whenTrue(), scope);
        } catch (EvaluationFailure _) {
            return selected;
        }
        // Lists and tuples share one value type, so only the syntax identifies a tuple. A tuple unified with a set
        // becomes a set.
        Expression branch = isTrue ? conditional.whenTrue() : conditional.whenFalse();
        if (other instanceof Value.Unique
                && (branch instanceof TupleConstructor || branch instanceof ForTuple)
                && selected instanceof Value.Items(List<Value> items)
                && items.stream().allMatch(item -> Conversions.toText(item).isPresent())) {
            return new Value.Unique(items.stream()
                    .flatMap(item -> Conversions.toText(item).stream())
                    .map(Value.Text::text)
                    .collect(Collectors.toCollection(TreeSet::new)));
        }
        Optional<Value> unified = Unification.unifyWith(selected, other);
        return unified.orElseThrow(() -> EvaluationFailures.of(
                "Inconsistent conditional result types",
                "The two results must have the same type, but one is " + ValuePrinter.describeType(selected)
                        + " and the other is " + ValuePrinter.describeType(other) + ".",
                conditional.range(),
                conditional,
                scope));
    }

    /** Converts a known, unwrapped condition to a boolean. */
    static boolean requireBool(Value value, Expression expression, Scope scope) {
        try {
            return requireBool(value);
        } catch (OperandException e) {
            throw EvaluationFailures.of(e.summary(), e.detail(), expression.range(), expression, scope);
        }
    }

    private static boolean requireBool(Value value) {
        if (value instanceof Nothing) {
            throw OperandException.of("Invalid condition", "A condition must be true or false, but it is null.");
        }
        return Conversions.toBool(value)
                .orElseThrow(() -> OperandException.of(
                        "Invalid condition",
                        "A condition must be true or false, but it is " + ValuePrinter.describeType(value) + "."))
                .truth();
    }
}
