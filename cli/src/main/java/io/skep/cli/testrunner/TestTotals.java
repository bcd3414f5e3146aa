package io.skep.cli.testrunner;

/**
 * Counts test runs by outcome.
 *
 * @param verdict the worst status of all files, including their teardowns
 */
public record TestTotals(TestStatus verdict, int passed, int failed, int errored, int skipped) {

    /** The totals before any run. */
    public static final TestTotals NONE = new TestTotals(TestStatus.PASS, 0, 0, 0, 0);

    /** Returns these totals plus one run with the given status. */
    public TestTotals with(TestStatus run) {
        return new TestTotals(
                verdict.and(run),
                passed + (run == TestStatus.PASS ? 1 : 0),
                failed + (run == TestStatus.FAIL ? 1 : 0),
                errored + (run == TestStatus.ERROR ? 1 : 0),
                skipped + (run == TestStatus.SKIP ? 1 : 0));
    }

    /** Returns these totals with the error status, for a teardown that failed. */
    public TestTotals undestroyed() {
        return new TestTotals(verdict.and(TestStatus.ERROR), passed, failed, errored, skipped);
    }

    /** Returns the sum of both totals. */
    public TestTotals and(TestTotals other) {
        return new TestTotals(
                verdict.and(other.verdict),
                passed + other.passed,
                failed + other.failed,
                errored + other.errored,
                skipped + other.skipped);
    }

    /** Returns whether every run and teardown succeeded. */
    public boolean success() {
        return verdict == TestStatus.PASS;
    }

    /** Returns a summary such as {@code 3 passed, 0 failed, 1 skipped}. */
    public String text() {
        return passed + " passed, " + (failed + errored) + " failed"
                + (skipped == 0 ? "" : ", " + skipped + " skipped");
    }
}
