package io.skep.cli.report;

import io.skep.cli.components.Components;
import io.skep.cli.context.Advice;
import io.skep.cli.context.CommandContext;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.view.FindingsView;
import io.skep.cli.view.HostMessages;
import io.skep.cli.view.diff.OutputView;
import io.skep.cli.view.plan.CostView;
import io.skep.cli.view.plan.PlanDetail;
import io.skep.cli.view.plan.PlanSummary;
import io.skep.cli.view.plan.PlanView;
import io.skep.cli.view.progress.ProgressDisplay;
import io.skep.cli.view.progress.Ticker;
import io.skep.drivers.price.FleetCost;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.files.TopologySources;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import java.io.PrintWriter;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reports a command's progress and result as text, in color if the terminal supports it. Errors go to standard error.
 */
public final class HumanReporter implements Reporter {
    private final AnsiStyle style;
    private final PlanDetail detail;
    private final boolean compactWarnings;
    private final ProgressDisplay display;
    private final Ticker ticker;
    private final PrintWriter err;
    private final Advice advice;
    private final Supplier<Components> components;

    public HumanReporter(
            CommandContext context, Terminal terminal, PlanDetail detail, boolean compactWarnings, Advice advice) {
        this.advice = advice;
        this.components = context.components();
        this.detail = detail;
        this.compactWarnings = compactWarnings;
        this.style = terminal.style();
        this.display = ProgressDisplay.of(terminal, context.out(), context.clock()::now);
        this.ticker = Ticker.start(display, terminal.tickInterval());
        this.err = context.err();
    }

    @Override
    public ProgressDisplay display() {
        return display;
    }

    @Override
    public void diagnostics(List<Diagnostic> diagnostics, Sources sources) {
        diagnostics(diagnostics, sources, HostMessages.forResources(List.of()));
    }

    @Override
    public void diagnostics(List<Diagnostic> diagnostics, Sources sources, HostMessages hosts) {
        advice.addErrors(diagnostics);
        DiagnosticRenderer renderer = new DiagnosticRenderer(sources, style.diagnosticStyle(), 78);
        for (HostMessages.HostGroup<Diagnostic> group : hosts.groupWarnings(diagnostics)) {
            Diagnostic diagnostic = group.first();
            if (diagnostic.isError()) {
                display.close();
                err.println(renderer.render(diagnostic));
                err.flush();
            } else if (compactWarnings) {
                display.print(style.bold(style.yellow("Warning:")) + " " + diagnostic.summary()
                        + diagnostic.subject().map(range -> " (" + range + ")").orElse("")
                        + group.otherHostsAfter(". "));
            } else {
                display.print(renderer.render(new Diagnostic(
                        diagnostic.severity(),
                        diagnostic.summary(),
                        diagnostic.detail() + group.otherHostsAfter("\n"),
                        diagnostic.subjectOrNull(),
                        diagnostic.values(),
                        diagnostic.hintOrNull())));
            }
        }
    }

    @Override
    public void failed(Exception failure) {
        display.close();
    }

    @Override
    public void plan(Plan plan, SortedMap<String, Value> priorOutputs) {
        diagnostics(plan.warnings(), TopologySources.of(plan), HostMessages.forPlan(plan));
        display.print(PlanView.render(plan, components.get().types(), priorOutputs, style, detail));
    }

    @Override
    public void costs(FleetCost cost) {
        display.print(CostView.render(cost, style));
    }

    @Override
    public void account(String description, SortedSet<String> hosts) {
        display.print(Wording.count(hosts.size(), "new host") + " will be billed to " + style.bold(description) + ".");
    }

    @Override
    public void applyStarted(Plan plan) {}

    @Override
    public void applyCompleted(PlanSummary summary, String operation, String elapsed) {
        String label = operation.equals("destroy") ? "Destroy" : operation.equals("import") ? "Import" : "Apply";
        display.print(style.bold(style.green(label + " complete!")) + " Resources: " + summary.appliedText() + ". Took "
                + elapsed + ".");
    }

    @Override
    public void readBack(List<RunFinding> findings, List<String> remedies) {
        display.print("\n" + FindingsView.render(findings, style::red, detail == PlanDetail.FULL)
                + remedies.stream().map(remedy -> remedy + "\n").collect(Collectors.joining()));
    }

    @Override
    public void outputs(SortedMap<String, Value> outputs) {
        if (!outputs.isEmpty()) {
            display.print("\n" + style.bold("Outputs:") + "\n\n" + OutputView.renderAll(outputs));
        }
    }

    @Override
    public void hint(String text) {
        display.print(text);
    }

    @Override
    public void close() {
        ticker.close();
        display.close();
    }
}
