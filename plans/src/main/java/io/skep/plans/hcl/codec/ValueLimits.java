package io.skep.plans.hcl.codec;

/** Size limits for values, so that a mistake in a topology produces a diagnostic instead of exhausting memory. */
public final class ValueLimits {

    /** The maximum length of a string, in chars. */
    public static final int MAX_STRING_LENGTH = 16 * 1024 * 1024;

    /** The maximum number of elements in a list, set or object. */
    public static final int MAX_ELEMENTS = 100_000;

    private ValueLimits() {}

    /** Throws {@link OperandException} if a string of this length would exceed the limit. */
    public static void checkStringLength(long length) {
        if (length > MAX_STRING_LENGTH) {
            throw OperandException.of(
                    "String too long", "A string can have at most " + MAX_STRING_LENGTH + " characters.");
        }
    }

    /** Throws {@link OperandException} if a collection of this size would exceed the limit. */
    public static void checkElementCount(long count) {
        if (count > MAX_ELEMENTS) {
            throw OperandException.of(
                    "Collection too large", "A collection can have at most " + MAX_ELEMENTS + " elements.");
        }
    }
}
