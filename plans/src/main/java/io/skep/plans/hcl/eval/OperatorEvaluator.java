package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.eval.StrictEvaluation.Look;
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

/** Operators and conditionals. */
final class OperatorEvaluator {

    private final Evaluator evaluator;
    private final StrictEvaluation strictly;

    OperatorEvaluator(Evaluator evaluator, StrictEvaluation strictly) {
        this.evaluator = evaluator;
        this.strictly = strictly;
    }

    Value unary(Unary unary, Scope scope) {
        Value operand = evaluator.value(unary.operand(), scope);
        return strictly.apply(
                unary,
                List.of(unary.operand()),
                scope,
                List.of(operand),
                Look.TOP,
                operands -> Arithmetic.unary(unary.operator(), operands.getFirst()));
    }

    Value binary(Binary binary, Scope scope) {
        if (binary.operator() == BinaryOperator.AND || binary.operator() == BinaryOperator.OR) {
            return logical(binary, scope);
        }
        List<Value> operands = both(binary, scope);
        boolean equality = binary.operator() == BinaryOperator.EQUAL || binary.operator() == BinaryOperator.NOT_EQUAL;
        return strictly.apply(
                binary,
                List.of(binary.left(), binary.right()),
                scope,
                operands,
                equality ? Look.DEEP : Look.TOP,
                known -> Arithmetic.binary(binary.operator(), known.get(0), known.get(1)));
    }

    private List<Value> both(Binary binary, Scope scope) {
        List<Value> values = new ArrayList<>();
        List<EvaluationFailure> failures = new ArrayList<>();
        for (Expression side : List.of(binary.left(), binary.right())) {
            try {
                values.add(evaluator.value(side, scope));
            } catch (EvaluationFailure failure) {
                failures.add(failure);
            }
        }
        if (!failures.isEmpty()) {
            throw EvaluationFailures.together(failures);
        }
        return values;
    }

    private Value logical(Binary binary, Scope scope) {
        Value left = evaluator.value(binary.left(), scope);
        boolean decisive = binary.operator() == BinaryOperator.OR;
        if (!OpaqueValues.hasLater(left)) {
            boolean truth = truth(OpaqueValues.revealed(left), binary.left(), scope);
            if (truth == decisive) {
                Bool result = new Bool(decisive);
                return left instanceof Secret ? strictly.secret(binary, scope, result) : result;
            }
        }
        Value right = evaluator.value(binary.right(), scope);
        return strictly.apply(
                binary,
                List.of(binary.left(), binary.right()),
                scope,
                List.of(left, right),
                Look.TOP,
                known -> new Bool(truth(known.get(1), binary.right(), scope)));
    }

    Value conditional(Conditional choice, Scope scope) {
        Value condition = evaluator.value(choice.condition(), scope);
        if (OpaqueValues.hasLater(condition)) {
            Value whenTrue = evaluator.value(choice.whenTrue(), scope);
            Value whenFalse = evaluator.value(choice.whenFalse(), scope);
            return strictly.later(choice, scope, List.of(condition, whenTrue, whenFalse));
        }
        boolean truth = truth(OpaqueValues.revealed(condition), choice.condition(), scope);
        Value taken = evaluator.value(truth ? choice.whenTrue() : choice.whenFalse(), scope);
        Value result = unified(choice, scope, taken, truth);
        if (!(condition instanceof Secret)) {
            return result;
        }
        return OpaqueValues.hasLater(result)
                ? strictly.later(choice, scope, List.of(result))
                : strictly.secret(choice, scope, result);
    }

    /** The taken branch as it becomes beside the other; an other branch that has no value has no say. */
    private Value unified(Conditional choice, Scope scope, Value taken, boolean truth) {
        Value other;
        try {
            other = evaluator.value(truth ? choice.whenFalse() : choice.whenTrue(), scope);
        } catch (EvaluationFailure _) {
            return taken;
        }
        // Lists and tuples are one type here, so only the syntax shows a tuple, which becomes a set beside a set.
        Expression branch = truth ? choice.whenTrue() : choice.whenFalse();
        if (other instanceof Value.Unique
                && (branch instanceof TupleConstructor || branch instanceof ForTuple)
                && taken instanceof Value.Items(List<Value> items)
                && items.stream().allMatch(item -> Conversions.toText(item).isPresent())) {
            return new Value.Unique(items.stream()
                    .flatMap(item -> Conversions.toText(item).stream())
                    .map(Value.Text::text)
                    .collect(Collectors.toCollection(TreeSet::new)));
        }
        Optional<Value> unified = Unification.beside(taken, other);
        return unified.orElseThrow(() -> EvaluationFailures.of(
                "Inconsistent conditional result types",
                "The two results must have one type, but one is " + ValuePrinter.kind(taken) + " and the other is "
                        + ValuePrinter.kind(other) + ".",
                choice.range(),
                choice,
                scope));
    }

    /** The truth of a known, revealed condition. */
    static boolean truth(Value value, Expression expression, Scope scope) {
        try {
            return truth(value);
        } catch (OperandException problem) {
            throw EvaluationFailures.of(problem.summary(), problem.detail(), expression.range(), expression, scope);
        }
    }

    private static boolean truth(Value value) {
        if (value instanceof Nothing) {
            throw OperandException.of("Invalid condition", "A condition must be true or false, and this is null.");
        }
        return Conversions.toBool(value)
                .orElseThrow(() -> OperandException.of(
                        "Invalid condition",
                        "A condition must be true or false, and this is " + ValuePrinter.kind(value) + "."))
                .truth();
    }
}
