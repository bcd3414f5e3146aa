package io.skep.plans.hcl.codec;

/** How large values may grow, so that a slip in a file ends in a message and not in a full memory. */
public final class ValueLimits {

    /** The longest string, in chars. */
    public static final int LONGEST_TEXT = 16 * 1024 * 1024;

    /** The most elements a list, set or object may have. */
    public static final int MOST_ELEMENTS = 100_000;

    private ValueLimits() {}

    /** Fails with {@link OperandException} where a string would become too long. */
    public static void text(long length) {
        if (length > LONGEST_TEXT) {
            throw OperandException.of("String too long", "A string may have up to " + LONGEST_TEXT + " characters.");
        }
    }

    /** Fails with {@link OperandException} where a collection would become too large. */
    public static void elements(long count) {
        if (count > MOST_ELEMENTS) {
            throw OperandException.of("Collection too large", "A collection may have up to " + MOST_ELEMENTS + " elements.");
        }
    }
}
