package io.skep.plans.hcl.codec;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by an operation or function that cannot work on its operands; the evaluator, which knows the place, turns it
 * into a failure with the place.
 */
public final class OperandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String summary;
    private final String detail;
    private final int operand;
    private final @Nullable String hint;

    private OperandException(String summary, String detail, int operand, @Nullable String hint) {
        super(summary + "; " + detail, null, false, false);
        this.summary = summary;
        this.detail = detail;
        this.operand = operand;
        this.hint = hint;
    }

    /** A problem of the operation as a whole. */
    public static OperandException of(String summary, String detail) {
        return new OperandException(summary, detail, -1, null);
    }

    /** A problem with one operand, counted from 0. */
    public static OperandException at(int operand, String summary, String detail) {
        return new OperandException(summary, detail, operand, null);
    }

    /** The same with what to type instead. */
    public OperandException withHint(@Nullable String better) {
        return new OperandException(summary, detail, operand, better);
    }

    public String summary() {
        return summary;
    }

    public String detail() {
        return detail;
    }

    public int operand() {
        return operand;
    }

    public @Nullable String hint() {
        return hint;
    }
}
