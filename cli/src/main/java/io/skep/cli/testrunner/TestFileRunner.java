package io.skep.cli.testrunner;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Plays the runs of one file in one world, and then takes down what they made. */
final class TestFileRunner {

    private final SkepCommand skep;
    private final List<VariableInput> typed;
    private final TestReporter report;
    private final TestFile file;
    private final TestSandbox world;
    private final TreeMap<String, Value> earlier = new TreeMap<>();
    private Optional<LoadedTopology> last = Optional.empty();
    private TestTotals totals = TestTotals.NONE;

    TestFileRunner(SkepCommand skep, List<VariableInput> typed, TestReporter report, TestFile file, TestSandbox world) {
        this.skep = skep;
        this.typed = typed;
        this.report = report;
        this.file = file;
        this.world = world;
    }

    TestTotals totals() {
        return totals;
    }

    void play() throws InterruptedException {
        for (TestRun run : file.runs()) {
            // What comes after a run that could not be played to its end would fail for that reason only.
            TestRunResult played = totals.verdict() == TestStatus.ERROR ? TestRunResult.skipped(run) : played(run);
            totals = totals.with(played.verdict());
            report.end(file, played);
        }
        tearDown();
    }

    private TestRunResult played(TestRun run) throws InterruptedException {
        report.begin(file, run);
        TestRunExecutor play = new TestRunExecutor(skep, world, run, new Entries(earlier));
        TestRunResult played = play.play(file, typed);
        world.mend();
        earlier.put(run.name(), new Entries(played.outputs()));
        if (play.project().filter(each -> each.topology().isPresent()).isPresent()) {
            last = play.project();
        }
        return played;
    }

    private void tearDown() throws InterruptedException {
        report.tearDown(file);
        Teardown teardown = new Teardown(world);
        List<Diagnostic> problems = last.isPresent() ? teardown.destroy(last.get()) : List.of();
        List<Address> left = teardown.left();
        if (!problems.isEmpty() || !left.isEmpty()) {
            report.left(file, problems, left);
            totals = totals.undestroyed();
        }
    }
}
