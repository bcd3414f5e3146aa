package io.skep.plans.hcl.data;

/**
 * Limits on YAML and JSON input. No real topology reaches them; they keep malicious input from exhausting the stack,
 * memory or CPU time.
 */
final class DataLimits {
    /** The maximum nesting depth of mappings and lists. */
    static final int MAX_DEPTH = 200;

    /** The maximum number of values that expanding YAML aliases may add. */
    static final int MAX_ALIASED_VALUES = 50_000;

    /** The maximum number of values in one file. */
    static final int MAX_VALUES = 250_000;

    /** The maximum number of digits in a number, and the maximum magnitude of its exponent. */
    static final int MAX_DIGITS = 1000;

    private DataLimits() {}
}
