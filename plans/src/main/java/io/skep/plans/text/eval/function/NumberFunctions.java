package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.INTEGER;
import static io.skep.plans.text.eval.function.ParameterType.NUMBER;
import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Numeric;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.BinaryOperator;

/** Numeric functions. */
final class NumberFunctions {

    private static final BigDecimal MAX_EXACT_EXPONENT = BigDecimal.valueOf(Conversions.MAX_DIGITS);
    private static final int MAX_BASE = 62;

    static final List<Function> ALL = List.of(
            Function.named("abs")
                    .param(NUMBER, "num")
                    .implementedBy(args -> new Numeric(args.number(0).abs())),
            Function.named("ceil").param(NUMBER, "num").implementedBy(args -> round(args, RoundingMode.CEILING)),
            Function.named("floor").param(NUMBER, "num").implementedBy(args -> round(args, RoundingMode.FLOOR)),
            Function.named("max").varargs(NUMBER, "numbers").implementedBy(args -> reduce(args, BigDecimal::max)),
            Function.named("min").varargs(NUMBER, "numbers").implementedBy(args -> reduce(args, BigDecimal::min)),
            Function.named("signum")
                    .param(INTEGER, "number")
                    .implementedBy(args -> Numeric.of(args.number(0).signum())),
            Function.named("pow").param(NUMBER, "num").param(NUMBER, "power").implementedBy(NumberFunctions::power),
            Function.named("log").param(NUMBER, "num").param(NUMBER, "base").implementedBy(NumberFunctions::logarithm),
            Function.named("parseint")
                    .param(TEXT, "number")
                    .param(INTEGER, "base")
                    .implementedBy(NumberFunctions::parseInt));

    private NumberFunctions() {}

    private static Value round(FunctionArguments args, RoundingMode mode) {
        return new Numeric(args.number(0).setScale(0, mode));
    }

    private static Value reduce(FunctionArguments args, BinaryOperator<BigDecimal> selector) {
        if (args.count() == 0) {
            throw args.callFailure("at least one number is required.");
        }
        BigDecimal result = args.number(0);
        for (int index = 1; index < args.count(); index++) {
            result = selector.apply(result, args.number(index));
        }
        return new Numeric(result);
    }

    private static Value power(FunctionArguments args) {
        BigDecimal base = args.number(0);
        BigDecimal exponent = args.number(1);
        boolean exact = exponent.scale() <= 0 && exponent.signum() >= 0 && exponent.compareTo(MAX_EXACT_EXPONENT) <= 0;
        if (!exact) {
            return fromDouble(args, Math.pow(base.doubleValue(), exponent.doubleValue()));
        }
        long digits = (long) base.precision() * exponent.intValueExact();
        if (digits > Conversions.MAX_DIGITS
                || Math.abs((long) base.scale()) * exponent.intValueExact() > Conversions.MAX_DIGITS) {
            throw args.callFailure("the result would have more than " + Conversions.MAX_DIGITS + " digits.");
        }
        return new Numeric(base.pow(exponent.intValueExact()));
    }

    private static Value logarithm(FunctionArguments args) {
        double base = Math.log(args.number(1).doubleValue());
        return fromDouble(args, Math.log(args.number(0).doubleValue()) / base);
    }

    /** Converts a result that has no exact decimal form, and therefore has only the precision of a double. */
    private static Value fromDouble(FunctionArguments args, double result) {
        if (Double.isNaN(result) || Double.isInfinite(result)) {
            throw args.callFailure("the result is not a finite real number.");
        }
        return new Numeric(new BigDecimal(Double.toString(result)));
    }

    private static Value parseInt(FunctionArguments args) {
        int base = args.integer(1);
        if (base < Character.MIN_RADIX || base > MAX_BASE) {
            throw OperandException.invalidArgument(1, "The base must be between 2 and " + MAX_BASE + ".");
        }
        String text = args.text(0);
        String digits = text.startsWith("-") || text.startsWith("+") ? text.substring(1) : text;
        if (digits.isEmpty() || digits.length() > Conversions.MAX_DIGITS) {
            throw OperandException.invalidArgument(0, "The string is not a whole number in base " + base + ".");
        }
        BigInteger number = BigInteger.ZERO;
        for (int index = 0; index < digits.length(); index++) {
            int digit = digitValue(digits.charAt(index), base);
            if (digit < 0 || digit >= base) {
                throw OperandException.invalidArgument(0, "The string is not a whole number in base " + base + ".");
            }
            number = number.multiply(BigInteger.valueOf(base)).add(BigInteger.valueOf(digit));
        }
        BigDecimal signed = new BigDecimal(text.startsWith("-") ? number.negate() : number);
        if (!Conversions.isWithinLimit(signed)) {
            throw OperandException.invalidArgument(
                    0, "The number has more than " + Conversions.MAX_DIGITS + " digits.");
        }
        return new Numeric(signed);
    }

    /**
     * Returns the value of a digit, or -1. Digits are case-insensitive up to base 36; in higher bases, uppercase
     * letters follow lowercase ones.
     */
    private static int digitValue(char c, int base) {
        if (c >= '0' && c <= '9') {
            return c - '0';
        }
        if (c >= 'a' && c <= 'z') {
            return c - 'a' + 10;
        }
        boolean isUppercase = c >= 'A' && c <= 'Z';
        return isUppercase ? c - 'A' + (base <= Character.MAX_RADIX ? 10 : Character.MAX_RADIX) : -1;
    }
}
