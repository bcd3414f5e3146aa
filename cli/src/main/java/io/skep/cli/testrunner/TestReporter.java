package io.skep.cli.testrunner;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.List;

/** Receives test events as they occur and reports them to the user or to another program. */
public interface TestReporter {

    /** Reports the files that are about to run. */
    void begin(Collection<TestFile> files);

    /** Reports errors in the test files themselves. No tests run in that case. */
    void unreadable(Collection<Diagnostic> problems, Sources sources);

    /** Reports that a file has started. */
    void begin(TestFile file);

    /** Reports that a run has started. */
    void begin(TestFile file, TestRun run);

    /** Reports that a run has finished or was skipped. */
    void end(TestFile file, TestRunResult played);

    /** Reports that teardown of a file's resources has started. */
    void tearDown(TestFile file);

    /** Reports that teardown failed or left resources behind. */
    void left(TestFile file, List<Diagnostic> problems, List<Address> left);

    /** Reports that a file has finished. */
    void end(TestFile file, TestStatus verdict);

    /** Reports that all files have finished. */
    void end(TestTotals totals);
}
