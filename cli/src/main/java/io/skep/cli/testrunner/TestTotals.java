package io.skep.cli.testrunner;

/** How many runs ended how; {@code verdict} is the worst of all files, teardowns included. */
public record TestTotals(TestStatus verdict, int passed, int failed, int errored, int skipped) {

    /** Nothing played yet. */
    public static final TestTotals NONE = new TestTotals(TestStatus.PASS, 0, 0, 0, 0);

    /** With one more run. */
    public TestTotals with(TestStatus run) {
        return new TestTotals(
                verdict.and(run),
                passed + (run == TestStatus.PASS ? 1 : 0),
                failed + (run == TestStatus.FAIL ? 1 : 0),
                errored + (run == TestStatus.ERROR ? 1 : 0),
                skipped + (run == TestStatus.SKIP ? 1 : 0));
    }

    /** The same where what was made could not be destroyed. */
    public TestTotals undestroyed() {
        return new TestTotals(verdict.and(TestStatus.ERROR), passed, failed, errored, skipped);
    }

    /** Both together. */
    public TestTotals and(TestTotals other) {
        return new TestTotals(
                verdict.and(other.verdict),
                passed + other.passed,
                failed + other.failed,
                errored + other.errored,
                skipped + other.skipped);
    }

    /** Whether all that was asserted is so. */
    public boolean success() {
        return verdict == TestStatus.PASS;
    }

    /** {@code 3 passed, 0 failed, 1 skipped}. */
    public String text() {
        return passed + " passed, " + (failed + errored) + " failed"
                + (skipped == 0 ? "" : ", " + skipped + " skipped");
    }
}
