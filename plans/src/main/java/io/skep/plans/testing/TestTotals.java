package io.skep.plans.testing;

/**
 * Counts test runs by outcome.
 *
 * @param status the worst status of all files, including their teardowns
 */
public record TestTotals(TestStatus status, int passed, int failed, int errored, int skipped) {

    /** The totals before any run. */
    public static final TestTotals NONE = new TestTotals(TestStatus.PASS, 0, 0, 0, 0);

    /** Returns these totals plus one run with the given status. */
    public TestTotals with(TestStatus runStatus) {
        return new TestTotals(
                status.worst(runStatus),
                passed + (runStatus == TestStatus.PASS ? 1 : 0),
                failed + (runStatus == TestStatus.FAIL ? 1 : 0),
                errored + (runStatus == TestStatus.ERROR ? 1 : 0),
                skipped + (runStatus == TestStatus.SKIP ? 1 : 0));
    }

    /** Returns these totals with the error status, for a teardown that failed. */
    public TestTotals withFailedTeardown() {
        return new TestTotals(status.worst(TestStatus.ERROR), passed, failed, errored, skipped);
    }

    /** Returns the sum of both totals. */
    public TestTotals plus(TestTotals other) {
        return new TestTotals(
                status.worst(other.status),
                passed + other.passed,
                failed + other.failed,
                errored + other.errored,
                skipped + other.skipped);
    }

    /** Returns whether every run and teardown succeeded. */
    public boolean isSuccess() {
        return status == TestStatus.PASS;
    }

    /** Returns a summary such as {@code 3 passed, 0 failed, 1 skipped}. */
    public String summary() {
        return passed + " passed, " + (failed + errored) + " failed"
                + (skipped == 0 ? "" : ", " + skipped + " skipped");
    }
}
