package io.skep.cli.report;

import io.skep.cli.context.Advice;
import io.skep.cli.context.CommandContext;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.NextStepFormat;
import io.skep.cli.view.FindingsView;
import io.skep.cli.view.cost.CostJson;
import io.skep.cli.view.cost.CostView;
import io.skep.cli.view.plan.JsonFragments;
import io.skep.cli.view.plan.json.ImpactJson;
import io.skep.cli.view.plan.summary.OmissionsView;
import io.skep.cli.view.progress.JsonProgress;
import io.skep.cli.view.progress.ProgressDisplay;
import io.skep.cli.view.progress.Ticker;
import io.skep.cli.warning.RemainingWork;
import io.skep.cli.warning.WarningSelection;
import io.skep.drivers.price.FleetCost;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.deferral.Omissions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.files.TopologySources;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;

/** Reports a command's progress and result as JSON lines, for {@code -json}. */
public final class JsonReporter implements Reporter {
    private final JsonProgress output;
    private final Ticker ticker;
    private final Advice advice;
    private WarningSelection selection = WarningSelection.NONE;

    public JsonReporter(CommandContext context, Advice advice) {
        this.advice = advice;
        this.output = new JsonProgress(context.out(), context.clock()::now);
        output.printVersion();
        this.ticker = Ticker.start(output, Duration.ofSeconds(1));
    }

    @Override
    public ProgressDisplay display() {
        return output;
    }

    @Override
    public void diagnostics(List<Diagnostic> diagnostics, Sources sources) {
        advice.addErrors(diagnostics);
        selection.unaccepted(diagnostics).forEach(diagnostic -> output.printDiagnostic(diagnostic, sources));
    }

    @Override
    public void select(WarningSelection newSelection) {
        selection = newSelection;
    }

    @Override
    public void failed(Exception failure) {
        String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        output.printDiagnostic(Diagnostic.error(message, "").with(NextStep.of(failure)), Sources.NONE);
    }

    @Override
    public void plan(Plan plan, SortedMap<String, Value> priorOutputs) {
        diagnostics(plan.warnings(), TopologySources.of(plan));
        if (plan.isCommand()) {
            output.printMessage("Impact", "impact", JsonWriter.object().with("impact", ImpactJson.of(plan)));
        } else {
            output.printPlan(plan, priorOutputs);
        }
    }

    @Override
    public void conclude(Plan plan) {}

    @Override
    public void costs(FleetCost cost) {
        output.printMessage(CostView.summary(cost), "costs", JsonWriter.object().with("costs", CostJson.of(cost)));
    }

    @Override
    public void account(String description, SortedSet<String> hosts) {
        output.printMessage(
                "New hosts will be billed to " + description,
                "account",
                JsonWriter.object().with("account", description).with("hosts", List.copyOf(hosts)));
    }

    @Override
    public void applyStarted(Plan plan) {
        output.applyStarted(plan);
    }

    @Override
    public void applyCompleted(Plan plan, State after, String operation, String elapsed) {
        output.applyCompleted(plan, after, operation);
    }

    @Override
    public void readBack(Plan plan, ApplyResult result, List<String> remedies) {
        output.printMessage(
                "Read back what the apply touched",
                "read_back",
                JsonWriter.object().withEach("findings", result.findings(), FindingsView::json));
    }

    @Override
    public void deferred(Omissions omissions, NextStep catchUp) {
        List<String> hosts =
                omissions.silentHosts().stream().map(Address::label).toList();
        NextStep bringBack = NextStep.manual("Bring " + Wording.list(hosts, 5)
                + " back online. If a host is lost for good, `skep status` shows how to go on without it.");
        output.printMessage(
                OmissionsView.deferredSentence(omissions),
                "deferred_summary",
                JsonFragments.withOmissions(JsonWriter.object(), omissions)
                        .with("next_steps", NextStepFormat.json(List.of(bringBack, catchUp))));
    }

    @Override
    public void remainingWork(List<RemainingWork> work) {
        output.printMessage(
                "Work may be left",
                "remaining_work",
                JsonWriter.object()
                        .withEach(
                                "work",
                                work,
                                each -> JsonWriter.object()
                                        .with("id", each.id())
                                        .with("resources", each.resources())
                                        .with("description", each.description())));
    }

    @Override
    public void outputs(SortedMap<String, Value> outputs, SortedMap<String, Value> changed) {
        output.printOutputs(outputs);
    }

    @Override
    public void hint(String text) {}

    @Override
    public void close() {
        ticker.close();
        List<NextStep> steps = advice.steps();
        if (!steps.isEmpty()) {
            output.printMessage(
                    "Next steps", "next_steps", JsonWriter.object().with("next_steps", NextStepFormat.json(steps)));
        }
        output.close();
    }
}
