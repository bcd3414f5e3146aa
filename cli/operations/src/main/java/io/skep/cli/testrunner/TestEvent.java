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

/** What happens while tests run. Each reporter consumes these events, in the order in which they occur. */
public sealed interface TestEvent {
    /** The test files' own errors and warnings. No tests run if there is an error. */
    record FilesRead(Collection<Diagnostic> problems, Sources sources) implements TestEvent {}

    record TestsStarted(Collection<TestFile> files) implements TestEvent {}

    record FileStarted(TestFile file) implements TestEvent {}

    record RunStarted(TestFile file, TestRun run) implements TestEvent {}

    /** A {@code run} block has finished or was skipped. */
    record RunFinished(TestFile file, TestRunResult result) implements TestEvent {}

    record TeardownStarted(TestFile file) implements TestEvent {}

    /** Destroying a file's resources has failed, or has left some behind. */
    record TeardownFailed(TestFile file, List<Diagnostic> problems, List<Address> remaining) implements TestEvent {}

    record FileFinished(TestFile file, TestStatus status) implements TestEvent {}

    record TestsFinished(TestTotals totals) implements TestEvent {}
}
