package io.skep.cli.report;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.TopologySources;
import io.skep.cli.price.FleetCost;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.view.diff.OutputView;
import io.skep.cli.view.plan.CostView;
import io.skep.cli.view.plan.PlanDetail;
import io.skep.cli.view.plan.PlanSummary;
import io.skep.cli.view.plan.PlanView;
import io.skep.cli.view.progress.ProgressDisplay;
import io.skep.cli.view.progress.Ticker;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.text.value.Value;
import java.io.PrintWriter;
import java.util.List;
import java.util.SortedMap;

/** To a person: words, colours where the terminal has them. Errors go to the error stream. */
public final class HumanReporter implements Reporter {
    private final AnsiStyle paint;
    private final PlanDetail view;
    private final boolean compactWarnings;
    private final ProgressDisplay screen;
    private final Ticker ticker;
    private final PrintWriter err;

    public HumanReporter(CommandContext around, Terminal terminal, PlanDetail view, boolean compactWarnings) {
        this.view = view;
        this.compactWarnings = compactWarnings;
        this.paint = terminal.paint();
        this.screen = ProgressDisplay.of(terminal,around.out(), around.pace()::now);
        this.ticker = Ticker.start(screen, terminal.period());
        this.err = around.err();
    }

    @Override
    public ProgressDisplay screen() {
        return screen;
    }

    @Override
    public void diagnostics(List<Diagnostic> diagnostics, Sources sources) {
        DiagnosticRenderer text = new DiagnosticRenderer(sources, paint.ofDiagnostics(), 78);
        for (Diagnostic each : diagnostics) {
            if (each.severity() == Severity.ERROR) {
                screen.close();
                err.println(text.render(each));
                err.flush();
            } else if (compactWarnings) {
                screen.say(paint.bold(paint.yellow("Warning:")) + " " + each.summary()
                        + each.subject().map(place -> " (" + place + ")").orElse(""));
            } else {
                screen.say(text.render(each));
            }
        }
    }

    @Override
    public void failed(RuntimeException failure) {
        screen.close();
    }

    @Override
    public void plan(Plan plan, SortedMap<String, Value> known) {
        diagnostics(plan.warnings(), TopologySources.of(plan));
        screen.say(PlanView.of(plan, known, paint, view));
    }

    @Override
    public void costs(FleetCost cost) {
        screen.say(CostView.of(cost, paint));
    }

    @Override
    public void begins(Plan plan) {}

    @Override
    public void done(PlanSummary summary, String operation, String took) {
        String what = operation.equals("destroy") ? "Destroy" : operation.equals("import") ? "Import" : "Apply";
        screen.say(paint.bold(paint.green(what + " complete")) + " in " + took + ": " + summary.done() + ".");
    }

    @Override
    public void outputs(SortedMap<String, Value> outputs) {
        if (!outputs.isEmpty()) {
            screen.say("\n" + paint.bold("Outputs:") + "\n\n" + OutputView.all(outputs));
        }
    }

    @Override
    public void advice(String text) {
        screen.say(text);
    }

    @Override
    public void close() {
        ticker.close();
        screen.close();
    }
}
