package io.skep.plans.hcl.codec;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by an operator or function that rejects its operands. It carries no source location; the evaluator adds one
 * when it converts the exception to a diagnostic.
 */
public final class OperandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String summary;
    private final String detail;
    private final int operandIndex;
    private final @Nullable String hint;

    private OperandException(String summary, String detail, int operandIndex, @Nullable String hint) {
        super(summary + "; " + detail, null, false, false);
        this.summary = summary;
        this.detail = detail;
        this.operandIndex = operandIndex;
        this.hint = hint;
    }

    /** Creates an exception about the operation as a whole. */
    public static OperandException of(String summary, String detail) {
        return new OperandException(summary, detail, -1, null);
    }

    /** Creates an exception about the operand at a zero-based index. */
    public static OperandException forOperand(int operandIndex, String summary, String detail) {
        return new OperandException(summary, detail, operandIndex, null);
    }

    /** Creates an exception about a function's argument at a zero-based index. */
    public static OperandException invalidArgument(int index, String detail) {
        return forOperand(index, "Invalid function argument", detail);
    }

    /** Returns a copy with a hint that suggests a correction. */
    public OperandException withHint(@Nullable String newHint) {
        return new OperandException(summary, detail, operandIndex, newHint);
    }

    public String summary() {
        return summary;
    }

    public String detail() {
        return detail;
    }

    public int operandIndex() {
        return operandIndex;
    }

    public @Nullable String hint() {
        return hint;
    }
}
