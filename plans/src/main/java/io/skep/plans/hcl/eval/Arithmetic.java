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

/** Operators on known values. Numbers are exact; only a quotient without end is rounded. */
final class Arithmetic {

    /** Digits of a quotient that has no end. */
    private static final MathContext QUOTIENT = new MathContext(100, RoundingMode.HALF_EVEN);

    /** The digits of a result that the rounding error of a quotient does not reach. */
    private static final MathContext RELIABLE = new MathContext(85, RoundingMode.HALF_EVEN);

    /** A result whose reliable digits end within this many is taken to be exact. */
    private static final int EXACT_DIGITS = 70;

    private Arithmetic() {}

    static Value unary(UnaryOperator operator, Value operand) {
        return switch (operator) {
            case NEGATE -> new Numeric(number(operator.symbol(), operand, 0).negate());
            case NOT -> new Bool(!truth(operator.symbol(), operand));
        };
    }

    static Value binary(BinaryOperator operator, Value left, Value right) {
        return switch (operator) {
            case EQUAL -> new Bool(left.equals(right));
            case NOT_EQUAL -> new Bool(!left.equals(right));
            case OR, AND -> throw new IllegalArgumentException(operator.symbol() + " is not strict");
            case GREATER, GREATER_OR_EQUAL, LESS, LESS_OR_EQUAL, ADD, SUBTRACT, MULTIPLY, DIVIDE, MODULO ->
                numeric(operator, number(operator.symbol(), left, 0), number(operator.symbol(), right, 1));
        };
    }

    private static Value numeric(BinaryOperator operator, BigDecimal left, BigDecimal right) {
        return switch (operator) {
            case GREATER -> new Bool(left.compareTo(right) > 0);
            case GREATER_OR_EQUAL -> new Bool(left.compareTo(right) >= 0);
            case LESS -> new Bool(left.compareTo(right) < 0);
            case LESS_OR_EQUAL -> new Bool(left.compareTo(right) <= 0);
            case ADD -> fitting(corrected(left.add(right), left, right));
            case SUBTRACT -> fitting(corrected(left.subtract(right), left, right));
            case MULTIPLY -> fitting(corrected(left.multiply(right), left, right));
            case DIVIDE -> fitting(corrected(left.divide(divisor(right), context(left, right)), left, right));
            case MODULO -> fitting(left.remainder(divisor(right)));
            case OR, AND, EQUAL, NOT_EQUAL -> throw new IllegalArgumentException(operator.symbol() + " is not numeric");
        };
    }

    /** Removes the error that a rounded quotient leaves in a result, so that {@code 2 / 3 * 3} is 2. */
    private static BigDecimal corrected(BigDecimal result, BigDecimal left, BigDecimal right) {
        if (!isRounded(left) && !isRounded(right)) {
            return result;
        }
        BigDecimal reliable = result.round(RELIABLE).stripTrailingZeros();
        return reliable.precision() <= EXACT_DIGITS ? reliable : result;
    }

    private static boolean isRounded(BigDecimal number) {
        return number.scale() > 0 && number.precision() > RELIABLE.getPrecision();
    }

    private static MathContext context(BigDecimal left, BigDecimal right) {
        int digits = left.precision() + right.precision();
        return digits <= QUOTIENT.getPrecision() ? QUOTIENT : new MathContext(digits, RoundingMode.HALF_EVEN);
    }

    private static BigDecimal divisor(BigDecimal right) {
        if (right.signum() == 0) {
            throw OperandException.at(1, "Division by zero", "A number cannot be divided by zero.");
        }
        return right;
    }

    private static Numeric fitting(BigDecimal number) {
        if (!Conversions.fits(number)) {
            throw OperandException.of("Number too large", "Numbers may have up to " + Conversions.LARGEST_NUMBER + " digits.");
        }
        return new Numeric(number);
    }

    private static BigDecimal number(String symbol, Value value, int operand) {
        return Conversions.toNumber(value)
                .orElseThrow(() -> unsuitable(symbol, value, operand, "a number"))
                .number();
    }

    private static boolean truth(String symbol, Value value) {
        return Conversions.toBool(value)
                .orElseThrow(() -> unsuitable(symbol, value, 0, "true or false"))
                .truth();
    }

    private static OperandException unsuitable(String symbol, Value value, int operand, String wanted) {
        String found = value instanceof Nothing
                ? "null"
                : ValuePrinter.kind(value) + (value instanceof Value.Text ? " that does not read as " + wanted : "");
        return OperandException.at(
                operand,
                "Invalid operand",
                "The operator " + symbol + " needs " + wanted + ", and this is " + found + ".");
    }
}
