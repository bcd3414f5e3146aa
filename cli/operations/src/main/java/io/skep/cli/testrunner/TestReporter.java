package io.skep.cli.testrunner;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.TestFile;
import io.skep.plans.testing.TestRun;
import io.skep.plans.testing.TestRunResult;
import io.skep.plans.testing.TestStatus;
import io.skep.plans.testing.TestTotals;
import java.util.Collection;
import java.util.List;

/** Receives test events as they occur and reports them to the user or to another program. */
public interface TestReporter {

    /** Reports the files that are about to run. */
    void started(Collection<TestFile> files);

    /** Reports errors in the test files themselves. No tests run in that case. */
    void invalidFiles(Collection<Diagnostic> problems, Sources sources);

    /** Reports that a test file has started. */
    void started(TestFile file);

    /** Reports that a {@code run} block has started. */
    void started(TestFile file, TestRun run);

    /** Reports that a {@code run} block has finished or was skipped. */
    void finished(TestFile file, TestRunResult result);

    /** Reports that teardown of a file's resources has started. */
    void teardownStarted(TestFile file);

    /** Reports that teardown failed or left resources behind. */
    void teardownFailed(TestFile file, List<Diagnostic> problems, List<Address> remaining);

    /** Reports that a test file has finished. */
    void finished(TestFile file, TestStatus status);

    /** Reports that all files have finished. */
    void finished(TestTotals totals);
}
