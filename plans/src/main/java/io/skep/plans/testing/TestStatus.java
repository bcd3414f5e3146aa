package io.skep.plans.testing;

import java.util.Locale;

/** The outcome of a run or of a test file, in order of increasing severity. A file has the worst status of its runs. */
public enum TestStatus {
    /** All assertions and expectations held. */
    PASS,
    /** The run was skipped because an earlier run ended with an error. */
    SKIP,
    /** The run completed, but an assertion or expectation did not hold. */
    FAIL,
    /** The run could not complete. */
    ERROR;

    /** Returns the label used in both text and JSON output. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the more severe of the two statuses. */
    public TestStatus worst(TestStatus other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
