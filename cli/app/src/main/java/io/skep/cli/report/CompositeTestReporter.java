package io.skep.cli.report;

import io.skep.cli.testrunner.TestReporter;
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

/** Forwards every test event to several reporters, in order. */
public record CompositeTestReporter(List<TestReporter> reporters) implements TestReporter {

    public CompositeTestReporter {
        reporters = List.copyOf(reporters);
    }

    @Override
    public void started(Collection<TestFile> files) {
        reporters.forEach(reporter -> reporter.started(files));
    }

    @Override
    public void invalidFiles(Collection<Diagnostic> problems, Sources sources) {
        reporters.forEach(reporter -> reporter.invalidFiles(problems, sources));
    }

    @Override
    public void started(TestFile file) {
        reporters.forEach(reporter -> reporter.started(file));
    }

    @Override
    public void started(TestFile file, TestRun run) {
        reporters.forEach(reporter -> reporter.started(file, run));
    }

    @Override
    public void finished(TestFile file, TestRunResult result) {
        reporters.forEach(reporter -> reporter.finished(file, result));
    }

    @Override
    public void teardownStarted(TestFile file) {
        reporters.forEach(reporter -> reporter.teardownStarted(file));
    }

    @Override
    public void teardownFailed(TestFile file, List<Diagnostic> problems, List<Address> remaining) {
        reporters.forEach(reporter -> reporter.teardownFailed(file, problems, remaining));
    }

    @Override
    public void finished(TestFile file, TestStatus status) {
        reporters.forEach(reporter -> reporter.finished(file, status));
    }

    @Override
    public void finished(TestTotals totals) {
        reporters.forEach(reporter -> reporter.finished(totals));
    }
}
