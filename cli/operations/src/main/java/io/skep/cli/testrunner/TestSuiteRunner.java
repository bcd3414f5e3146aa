package io.skep.cli.testrunner;

import io.skep.cli.context.SkepCommand;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.testing.TestFile;
import io.skep.plans.testing.TestTotals;
import io.skep.plans.text.value.Value;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** Runs test files sequentially, each in its own sandbox. */
public final class TestSuiteRunner {

    private final SkepCommand skep;
    private final List<VariableInput> cliVariables;
    private final TestReporter reporter;
    private final Function<Plan, Value> planValue;

    /**
     * Creates a runner.
     *
     * @param cliVariables variable values from the command line; values in a test file override them
     * @param planValue returns a plan as assertions and policies see it
     */
    public TestSuiteRunner(
            SkepCommand skep,
            List<VariableInput> cliVariables,
            TestReporter reporter,
            Function<Plan, Value> planValue) {
        this.skep = skep;
        this.cliVariables = List.copyOf(cliVariables);
        this.reporter = reporter;
        this.planValue = planValue;
    }

    /** Runs all files and returns the totals. */
    public TestTotals run(Collection<TestFile> files) throws InterruptedException {
        reporter.started(files);
        TestTotals totals = TestTotals.NONE;
        for (TestFile file : files) {
            reporter.started(file);
            try (TestSandbox sandbox =
                    new TestSandbox(file.name(), skep.context().components().get(), skep.providers())) {
                TestFileRunner runner = new TestFileRunner(skep, cliVariables, reporter, planValue, file, sandbox);
                runner.run();
                totals = totals.plus(runner.totals());
                reporter.finished(file, runner.totals().status());
            }
        }
        reporter.finished(totals);
        return totals;
    }
}
