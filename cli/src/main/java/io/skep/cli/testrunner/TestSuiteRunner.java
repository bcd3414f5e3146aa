package io.skep.cli.testrunner;

import io.skep.cli.context.SkepCommand;
import io.skep.plans.core.config.VariableInput;
import java.util.Collection;
import java.util.List;

/** Plays test files, one after the other, each in a world of its own. */
public final class TestSuiteRunner {

    private final SkepCommand skep;
    private final List<VariableInput> typed;
    private final TestReporter report;

    /** @param typed values for variables, which count less than those of a test file */
    public TestSuiteRunner(SkepCommand skep, List<VariableInput> typed, TestReporter report) {
        this.skep = skep;
        this.typed = List.copyOf(typed);
        this.report = report;
    }

    /** Plays all of them. */
    public TestTotals play(Collection<TestFile> files) throws InterruptedException {
        report.begin(files);
        TestTotals totals = TestTotals.NONE;
        for (TestFile file : files) {
            report.begin(file);
            try (TestSandbox world =
                    new TestSandbox(file.name(), skep.around().rooms().get())) {
                TestFileRunner play = new TestFileRunner(skep, typed, report, file, world);
                play.play();
                totals = totals.and(play.totals());
                report.end(file, play.totals().verdict());
            }
        }
        report.end(totals);
        return totals;
    }
}
