package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.eval.StrictEvaluation.OperandDepth;
import io.skep.plans.hcl.syntax.BinaryOperator;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Binary;
import io.skep.plans.hcl.syntax.Expression.Conditional;
import io.skep.plans.hcl.syntax.Expression.ForTuple;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Unary;
import io.skep.plans.hcl.syntax.UnaryOperator;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Unification;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.ValuePrinter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Evaluates unary, binary and conditional expressions. */
final class OperatorEvaluator {

    /** The precision of a non-terminating quotient. */
    private static final MathContext QUOTIENT_PRECISION = new MathContext(100, RoundingMode.HALF_EVEN);

    /** The number of leading digits of a result that the rounding error of a quotient cannot affect. */
    private static final MathContext RELIABLE_PRECISION = new MathContext(85, RoundingMode.HALF_EVEN);

    /**
     * A result is treated as exact if it has at most this many significant digits after it is rounded to {@link
     * #RELIABLE_PRECISION} and its trailing zeros are removed.
     */
    private static final int MAX_EXACT_DIGITS = 70;

    private static final Outline BOOL = Outline.ofResult(new Bool(false));
    private static final Outline NUMBER = Outline.ofResult(Value.Numeric.of(0));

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
                unary.operator() == UnaryOperator.NOT ? BOOL : NUMBER,
                operands -> applyUnary(unary.operator(), operands.getFirst()));
    }

    Value evaluateBinary(Binary binary, Scope scope) {
        if (binary.operator() == BinaryOperator.AND || binary.operator() == BinaryOperator.OR) {
            return evaluateLogical(binary, scope);
        }
        List<Value> operands = evaluator.evaluateAll(List.of(binary.left(), binary.right()), scope);
        boolean isEquality = binary.operator() == BinaryOperator.EQUAL || binary.operator() == BinaryOperator.NOT_EQUAL;
        // Some comparisons are decided without looking at every element, so their result is neither unknown nor
        // sensitive. For example, a list is not null, even if it holds a secret or an unknown value.
        if (isEquality
                && (operands.contains(Value.NOTHING) || operands.stream().anyMatch(OpaqueValues::containsUnknown))
                && Outline.differ(operands.get(0), operands.get(1))) {
            return new Bool(binary.operator() == BinaryOperator.NOT_EQUAL);
        }
        return strict.apply(
                binary,
                List.of(binary.left(), binary.right()),
                scope,
                operands,
                isEquality ? OperandDepth.DEEP : OperandDepth.SHALLOW,
                "+-*/%".contains(binary.operator().symbol()) ? NUMBER : BOOL,
                values -> applyBinary(binary.operator(), values.get(0), values.get(1)));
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
        Value right = OpaqueValues.isUnknown(left)
                ? evaluator.evaluateIfNeeded(binary.right(), scope)
                : evaluator.evaluateOrThrow(binary.right(), scope);
        // "unknown || true" is true, and "unknown && false" is false. The first evaluation must not take this shortcut,
        // because the left side may still turn out to be sensitive or invalid.
        if (evaluator.isReevaluating()
                && OpaqueValues.isUnknown(left)
                && !FutureSecrets.isOrWillBeSecret(left)
                && right.equals(new Bool(shortCircuitValue))) {
            return right;
        }
        return strict.apply(
                binary,
                List.of(binary.left(), binary.right()),
                scope,
                List.of(left, right),
                OperandDepth.SHALLOW,
                BOOL,
                values -> new Bool(requireBool(values.get(1), binary.right(), scope)));
    }

    Value evaluateConditional(Conditional conditional, Scope scope) {
        Value condition = evaluator.evaluateOrThrow(conditional.condition(), scope);
        if (OpaqueValues.containsUnknown(condition)) {
            Value whenTrue = evaluator.evaluateIfNeeded(conditional.whenTrue(), scope);
            Value whenFalse = evaluator.evaluateIfNeeded(conditional.whenFalse(), scope);
            List<Value> operands = List.of(condition, whenTrue, whenFalse);
            // Only a re-evaluation uses what both branches have in common as the result. In the first evaluation, the
            // condition may still turn out to be sensitive or invalid.
            return evaluator.isReevaluating()
                    ? strict.deferParts(conditional, scope, operands, either(whenTrue, whenFalse))
                    : strict.defer(conditional, scope, operands, Outline.ofEither(whenTrue, whenFalse));
        }
        boolean isTrue = requireBool(OpaqueValues.reveal(condition), conditional.condition(), scope);
        Value selected = evaluator.evaluateOrThrow(isTrue ? conditional.whenTrue() : conditional.whenFalse(), scope);
        Value result = unifyBranches(conditional, scope, selected, isTrue);
        if (!(condition instanceof Secret)) {
            return result;
        }
        return OpaqueValues.containsUnknown(result)
                ? strict.defer(conditional, scope, List.of(result), Outline.ofSensitive(result))
                : strict.wrapSensitive(conditional, scope, result);
    }

    /**
     * Returns what is certain about a result that will be one of two values. As in Terraform, the result is known if
     * both are null, the same number or the same empty collection. Two lists of equal length give a list of that many
     * unknown elements. Any other result is unknown.
     */
    private static Value either(Value first, Value second) {
        if (first.equals(second)
                && (first instanceof Numeric || (OpaqueValues.isEmpty(first) && !(first instanceof Value.Text)))) {
            return first;
        }
        return Outline.ofEither(first, second).asPlanned().asList();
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
        // If the other branch is an unknown list, the selected tuple becomes a list. As in Terraform, the length of
        // that list is known even if its elements are not.
        boolean becomesList = evaluator.isReevaluating()
                && other instanceof Value.Later
                && Outline.of(other).example() instanceof Value.Items;
        return unified.map(value -> becomesList && value instanceof Value.Later later
                        ? later.outline().asList()
                        : value)
                .map(value -> strict.deferParts(conditional, scope, List.of(selected, other), value))
                .orElseThrow(() -> EvaluationFailure.of(
                        "Inconsistent conditional result types",
                        "The two results must have the same type, but one is " + ValuePrinter.describeType(selected)
                                + " and the other is " + ValuePrinter.describeType(other) + ".",
                        conditional,
                        scope));
    }

    /** Converts a known, unwrapped condition to a boolean. */
    static boolean requireBool(Value value, Expression expression, Scope scope) {
        try {
            return requireBool(value);
        } catch (OperandException e) {
            throw EvaluationFailure.of(e.summary(), e.detail(), expression.range(), expression, scope);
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

    private static Value applyUnary(UnaryOperator operator, Value operand) {
        return switch (operator) {
            case NEGATE ->
                new Numeric(requireNumber(operator.symbol(), operand, 0).negate());
            case NOT -> new Bool(!requireBoolOperand(operator.symbol(), operand));
        };
    }

    /** Applies an operator to known values. Arithmetic is exact; only a non-terminating quotient is rounded. */
    private static Value applyBinary(BinaryOperator operator, Value left, Value right) {
        return switch (operator) {
            case EQUAL -> new Bool(left.equals(right));
            case NOT_EQUAL -> new Bool(!left.equals(right));
            case OR, AND -> throw new IllegalArgumentException(operator.symbol() + " is a short-circuit operator");
            case GREATER, GREATER_OR_EQUAL, LESS, LESS_OR_EQUAL, ADD, SUBTRACT, MULTIPLY, DIVIDE, MODULO ->
                applyNumeric(
                        operator,
                        requireNumber(operator.symbol(), left, 0),
                        requireNumber(operator.symbol(), right, 1));
        };
    }

    private static Value applyNumeric(BinaryOperator operator, BigDecimal left, BigDecimal right) {
        return switch (operator) {
            case GREATER -> new Bool(left.compareTo(right) > 0);
            case GREATER_OR_EQUAL -> new Bool(left.compareTo(right) >= 0);
            case LESS -> new Bool(left.compareTo(right) < 0);
            case LESS_OR_EQUAL -> new Bool(left.compareTo(right) <= 0);
            case ADD -> requireWithinLimit(correctRounding(left.add(right), left, right));
            case SUBTRACT -> requireWithinLimit(correctRounding(left.subtract(right), left, right));
            case MULTIPLY -> requireWithinLimit(correctRounding(left.multiply(right), left, right));
            case DIVIDE ->
                requireWithinLimit(
                        correctRounding(left.divide(requireNonZero(right), divisionContext(left, right)), left, right));
            case MODULO -> requireWithinLimit(left.remainder(requireNonZero(right)));
            case OR, AND, EQUAL, NOT_EQUAL -> throw new IllegalArgumentException(operator.symbol() + " is not numeric");
        };
    }

    /** Removes the error that a rounded quotient leaves in a result, so that {@code 2 / 3 * 3} is 2. */
    private static BigDecimal correctRounding(BigDecimal result, BigDecimal left, BigDecimal right) {
        if (!isRounded(left) && !isRounded(right)) {
            return result;
        }
        BigDecimal reliable = result.round(RELIABLE_PRECISION).stripTrailingZeros();
        return reliable.precision() <= MAX_EXACT_DIGITS ? reliable : result;
    }

    private static boolean isRounded(BigDecimal number) {
        return number.scale() > 0 && number.precision() > RELIABLE_PRECISION.getPrecision();
    }

    private static MathContext divisionContext(BigDecimal left, BigDecimal right) {
        int digits = left.precision() + right.precision();
        return digits <= QUOTIENT_PRECISION.getPrecision()
                ? QUOTIENT_PRECISION
                : new MathContext(digits, RoundingMode.HALF_EVEN);
    }

    private static BigDecimal requireNonZero(BigDecimal divisor) {
        if (divisor.signum() == 0) {
            throw OperandException.forOperand(1, "Division by zero", "A number cannot be divided by zero.");
        }
        return divisor;
    }

    private static Numeric requireWithinLimit(BigDecimal number) {
        if (!Conversions.isWithinLimit(number)) {
            throw OperandException.of(
                    "Number too large", "A number can have at most " + Conversions.MAX_DIGITS + " digits.");
        }
        return new Numeric(number);
    }

    private static BigDecimal requireNumber(String symbol, Value value, int operandIndex) {
        return Conversions.toNumber(value)
                .orElseThrow(() -> invalidOperand(symbol, value, operandIndex, "a number"))
                .number();
    }

    private static boolean requireBoolOperand(String symbol, Value value) {
        return Conversions.toBool(value)
                .orElseThrow(() -> invalidOperand(symbol, value, 0, "true or false"))
                .truth();
    }

    private static OperandException invalidOperand(String symbol, Value value, int operandIndex, String expected) {
        String actual = value instanceof Nothing
                ? "null"
                : ValuePrinter.describeType(value)
                        + (value instanceof Value.Text ? " that cannot be converted to " + expected : "");
        OperandException error = OperandException.forOperand(
                operandIndex,
                "Invalid operand",
                "The " + symbol + " operator requires " + expected + ", but the operand is " + actual + ".");
        if (!symbol.equals("+")) {
            return error;
        }
        return switch (value) {
            case Value.Text _ -> error.withHint("To join strings, write a template such as `\"nginx:${var.tag}\"`.");
            case Value.Items _ -> error.withHint("To join lists, write `concat(first, second)`.");
            case Value.Entries _ -> error.withHint("To join maps, write `merge(first, second)`.");
            default -> error;
        };
    }
}
