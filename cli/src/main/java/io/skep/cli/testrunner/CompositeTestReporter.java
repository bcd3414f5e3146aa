package io.skep.cli.testrunner;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.List;

/** Several reports that are told the same. */
public record CompositeTestReporter(List<TestReporter> reports) implements TestReporter {

    public CompositeTestReporter {
        reports = List.copyOf(reports);
    }

    @Override
    public void begin(Collection<TestFile> files) {
        reports.forEach(each -> each.begin(files));
    }

    @Override
    public void unreadable(Collection<Diagnostic> problems, Sources sources) {
        reports.forEach(each -> each.unreadable(problems, sources));
    }

    @Override
    public void begin(TestFile file) {
        reports.forEach(each -> each.begin(file));
    }

    @Override
    public void begin(TestFile file, TestRun run) {
        reports.forEach(each -> each.begin(file, run));
    }

    @Override
    public void end(TestFile file, TestRunResult played) {
        reports.forEach(each -> each.end(file, played));
    }

    @Override
    public void tearDown(TestFile file) {
        reports.forEach(each -> each.tearDown(file));
    }

    @Override
    public void left(TestFile file, List<Diagnostic> problems, List<Address> left) {
        reports.forEach(each -> each.left(file, problems, left));
    }

    @Override
    public void end(TestFile file, TestStatus verdict) {
        reports.forEach(each -> each.end(file, verdict));
    }

    @Override
    public void end(TestTotals totals) {
        reports.forEach(each -> each.end(totals));
    }
}
