package io.skep.cli.report;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepVersion;
import io.skep.cli.context.TopologySources;
import io.skep.cli.price.FleetCost;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.plan.CostJson;
import io.skep.cli.view.plan.CostView;
import io.skep.cli.view.plan.PlanSummary;
import io.skep.cli.view.progress.JsonProgress;
import io.skep.cli.view.progress.ProgressDisplay;
import io.skep.cli.view.progress.Ticker;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.text.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/** To a program: JSON lines. */
public final class JsonReporter implements Reporter {
    private final JsonProgress lines;
    private final Ticker ticker;

    public JsonReporter(CommandContext around) {
        this.lines = new JsonProgress(around.out(), around.pace()::now);
        lines.version(SkepVersion.NUMBER);
        this.ticker = Ticker.start(lines, Duration.ofSeconds(1));
    }

    @Override
    public ProgressDisplay screen() {
        return lines;
    }

    @Override
    public void diagnostics(List<Diagnostic> diagnostics, Sources sources) {
        diagnostics.forEach(each -> lines.diagnostic(each, sources));
    }

    @Override
    public void failed(RuntimeException failure) {
        String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        lines.diagnostic(Diagnostic.error(message, ""), Sources.NONE);
    }

    @Override
    public void plan(Plan plan, SortedMap<String, Value> known) {
        diagnostics(plan.warnings(), TopologySources.of(plan));
        lines.plan(plan, known);
    }

    @Override
    public void costs(FleetCost cost) {
        lines.line(CostView.brief(cost), "costs", JsonWriter.object().with("costs", CostJson.of(cost)));
    }

    @Override
    public void begins(Plan plan) {
        lines.begins(plan);
    }

    @Override
    public void done(PlanSummary summary, String operation, String took) {
        lines.applied(summary, operation);
    }

    @Override
    public void outputs(SortedMap<String, Value> outputs) {
        lines.outputs(outputs);
    }

    @Override
    public void advice(String text) {}

    @Override
    public void close() {
        ticker.close();
        lines.close();
    }
}
