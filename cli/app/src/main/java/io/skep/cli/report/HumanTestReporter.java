package io.skep.cli.report;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.testrunner.TestEvent;
import io.skep.cli.view.plan.PlanView;
import io.skep.cli.view.plan.StateView;
import io.skep.cli.view.plan.summary.PlanDetail;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.TestFile;
import io.skep.plans.testing.TestRunResult;
import io.skep.plans.testing.TestStatus;
import io.skep.plans.testing.TestTotals;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports test progress and results as text. Errors go to standard error. */
public final class HumanTestReporter implements Consumer<TestEvent> {

    private final ResourceTypes types;
    private final PrintWriter out;
    private final PrintWriter err;
    private final Terminal terminal;
    private final AnsiStyle style;
    private final boolean verbose;

    /**
     * Creates a reporter.
     *
     * @param verbose whether to show the plan of each run, or the state after it
     */
    public HumanTestReporter(
            ResourceTypes types, PrintWriter out, PrintWriter err, Terminal terminal, boolean verbose) {
        this.types = types;
        this.out = out;
        this.err = err;
        this.terminal = terminal;
        this.style = terminal.style();
        this.verbose = verbose;
    }

    @Override
    public void accept(TestEvent event) {
        switch (event) {
            case TestEvent.FilesRead(Collection<Diagnostic> problems, Sources sources) ->
                problems.forEach(problem -> printDiagnostic(problem, sources));
            case TestEvent.FileStarted(TestFile file) -> printLine(file.name() + "... " + style.faint("in progress"));
            case TestEvent.RunFinished(TestFile _, TestRunResult result) -> printRun(result);
            case TestEvent.TeardownStarted(TestFile file) ->
                printLine(file.name() + "... " + style.faint("tearing down"));
            case TestEvent.TeardownFailed(TestFile file, List<Diagnostic> problems, List<Address> remaining) ->
                printFailedTeardown(file, problems, remaining);
            case TestEvent.FileFinished(TestFile file, TestStatus status) ->
                printLine(file.name() + "... " + formatStatus(status == TestStatus.ERROR ? TestStatus.FAIL : status));
            case TestEvent.TestsFinished(TestTotals totals) -> printTotals(totals);
            case TestEvent.TestsStarted _, TestEvent.RunStarted _ -> {}
        }
    }

    private void printRun(TestRunResult result) {
        printLine("  run \"" + result.run().name() + "\"... " + formatStatus(result.status()));
        if (verbose) {
            Optional<String> details = result.state()
                    .map(state -> StateView.render(state, style))
                    .or(() -> result.plan()
                            .map((Plan plan) -> PlanView.render(
                                    plan, types, result.priorOutputs(), style, PlanDetail.FULL, terminal.width())));
            details.ifPresent(text -> printLine("\n" + text.stripTrailing() + "\n"));
        }
        result.diagnostics().forEach(diagnostic -> printDiagnostic(diagnostic, result.sources()));
    }

    private void printFailedTeardown(TestFile file, List<Diagnostic> problems, List<Address> remaining) {
        problems.forEach(problem -> printDiagnostic(problem, Sources.NONE));
        if (!remaining.isEmpty()) {
            err.println("These resources were not destroyed after " + file.name() + ":");
            remaining.forEach(address -> err.println("  - " + address));
            err.flush();
        }
    }

    private void printTotals(TestTotals totals) {
        printLine("");
        printLine((totals.isSuccess() ? style.bold(style.green("Success!")) : style.bold(style.red("Failure!"))) + " "
                + totals.summary() + ".");
    }

    private String formatStatus(TestStatus status) {
        return switch (status) {
            case PASS -> style.green(status.label());
            case SKIP -> style.faint(status.label());
            case FAIL, ERROR -> style.red("fail");
        };
    }

    private void printDiagnostic(Diagnostic diagnostic, Sources sources) {
        PrintWriter stream = diagnostic.isError() ? err : out;
        stream.println("\n" + terminal.diagnosticRenderer(sources).render(diagnostic));
        stream.flush();
    }

    private void printLine(String text) {
        out.println(text);
        out.flush();
    }
}
