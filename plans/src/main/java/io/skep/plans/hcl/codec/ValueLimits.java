package io.skep.plans.hcl.codec;

/** Size limits for values, so that a mistake in a topology produces a diagnostic instead of exhausting memory. */
public final class ValueLimits {

    /** The maximum length of a string, in chars. */
    public static final int LONGEST_TEXT = 16 * 1024 * 1024;

    /** The maximum number of elements in a list, set or object. */
    public static final int MOST_ELEMENTS = 100_000;

    private ValueLimits() {}

    /** Throws {@link OperandException} if a string of this length would exceed the limit. */
    public static void text(long length) {
        if (length > LONGEST_TEXT) {
            throw OperandException.of("String too long", "A string can have at most " + LONGEST_TEXT + " characters.");
        }
    }

    /** Throws {@link OperandException} if a collection of this size would exceed the limit. */
    public static void elements(long count) {
        if (count > MOST_ELEMENTS) {
            throw OperandException.of("Collection too large", "A collection can have at most " + MOST_ELEMENTS + " elements.");
        }
    }
}
