package io.skep.cli.testrunner;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.view.plan.PlanView;
import io.skep.cli.view.plan.StateView;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Tells a person how tests go. Errors go to the error stream. */
public final class HumanTestReporter implements TestReporter {

    private final PrintWriter out;
    private final PrintWriter err;
    private final AnsiStyle paint;
    private final boolean verbose;

    /** @param verbose whether to show the plan of each run, or the state that it leaves */
    public HumanTestReporter(PrintWriter out, PrintWriter err, AnsiStyle paint, boolean verbose) {
        this.out = out;
        this.err = err;
        this.paint = paint;
        this.verbose = verbose;
    }

    @Override
    public void begin(Collection<TestFile> files) {}

    @Override
    public void unreadable(Collection<Diagnostic> problems, Sources sources) {
        problems.forEach(each -> say(each, sources));
    }

    @Override
    public void begin(TestFile file) {
        line(file.name() + "... " + paint.faint("in progress"));
    }

    @Override
    public void begin(TestFile file, TestRun run) {}

    @Override
    public void end(TestFile file, TestRunResult played) {
        line("  run \"" + played.run().name() + "\"... " + word(played.verdict()));
        if (verbose) {
            Optional<String> shown = played.state()
                    .map(state -> StateView.of(state, paint))
                    .or(() -> played.plan().map((Plan plan) -> PlanView.of(plan, played.known(), paint)));
            shown.ifPresent(text -> line("\n" + text.stripTrailing() + "\n"));
        }
        played.said().forEach(each -> say(each, played.sources()));
    }

    @Override
    public void tearDown(TestFile file) {
        line(file.name() + "... " + paint.faint("tearing down"));
    }

    @Override
    public void left(TestFile file, List<Diagnostic> problems, List<Address> left) {
        problems.forEach(each -> say(each, Sources.NONE));
        if (!left.isEmpty()) {
            err.println("Not destroyed after " + file.name() + ":");
            left.forEach(each -> err.println("  - " + each));
            err.flush();
        }
    }

    @Override
    public void end(TestFile file, TestStatus verdict) {
        line(file.name() + "... " + word(verdict == TestStatus.ERROR ? TestStatus.FAIL : verdict));
    }

    @Override
    public void end(TestTotals totals) {
        line("");
        line((totals.success() ? paint.bold(paint.green("Success!")) : paint.bold(paint.red("Failure!"))) + " "
                + totals.text() + ".");
    }

    private String word(TestStatus verdict) {
        return switch (verdict) {
            case PASS -> paint.green(verdict.word());
            case SKIP -> paint.faint(verdict.word());
            case FAIL, ERROR -> paint.red("fail");
        };
    }

    private void say(Diagnostic diagnostic, Sources sources) {
        PrintWriter stream = diagnostic.severity() == Severity.ERROR ? err : out;
        stream.println("\n" + new DiagnosticRenderer(sources, paint.ofDiagnostics(), 78).render(diagnostic));
        stream.flush();
    }

    private void line(String text) {
        out.println(text);
        out.flush();
    }
}
