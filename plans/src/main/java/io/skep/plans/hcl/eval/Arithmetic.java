package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.syntax.BinaryOperator;
import io.skep.plans.hcl.syntax.UnaryOperator;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.ValuePrinter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Applies operators to known values. Arithmetic is exact; only a non-terminating quotient is rounded. */
final class Arithmetic {

    /** The precision of a non-terminating quotient. */
    private static final MathContext QUOTIENT_PRECISION = new MathContext(100, RoundingMode.HALF_EVEN);

    /** The number of leading digits of a result that the rounding error of a quotient cannot affect. */
    private static final MathContext RELIABLE_PRECISION = new MathContext(85, RoundingMode.HALF_EVEN);

    /**
     * A result is treated as exact if it has at most this many significant digits after it is rounded to {@link
     * #RELIABLE_PRECISION} and its trailing zeros are removed.
     */
    private static final int MAX_EXACT_DIGITS = 70;

    private Arithmetic() {}

    static Value applyUnary(UnaryOperator operator, Value operand) {
        return switch (operator) {
            case NEGATE ->
                new Numeric(requireNumber(operator.symbol(), operand, 0).negate());
            case NOT -> new Bool(!requireBool(operator.symbol(), operand));
        };
    }

    static Value applyBinary(BinaryOperator operator, Value left, Value right) {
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

    private static boolean requireBool(String symbol, Value value) {
        return Conversions.toBool(value)
                .orElseThrow(() -> invalidOperand(symbol, value, 0, "true or false"))
                .truth();
    }

    private static OperandException invalidOperand(String symbol, Value value, int operandIndex, String expected) {
        String actual = value instanceof Nothing
                ? "null"
                : ValuePrinter.describeType(value)
                        + (value instanceof Value.Text ? " that cannot be converted to " + expected : "");
        return OperandException.forOperand(
                operandIndex,
                "Invalid operand",
                "The " + symbol + " operator requires " + expected + ", but the operand is " + actual + ".");
    }
}
