package io.skep.cli.view.progress;

import io.skep.cli.context.SkepVersion;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.cli.view.message.ReleaseNames;
import io.skep.cli.view.plan.JsonFragments;
import io.skep.cli.view.plan.json.ActionReason;
import io.skep.cli.view.plan.json.ImpactJson;
import io.skep.cli.view.plan.json.PlanJson;
import io.skep.cli.view.plan.summary.PlanSummary;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.warning.ProgressLine;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;

/**
 * Prints the {@code -json} output: one JSON object per line, with Terraform's message types and keys. The progress of a
 * resource is printed when one of its steps starts, logs a line or ends, and at least every ten seconds while a step
 * runs.
 */
public final class JsonProgress implements ProgressDisplay {
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);

    private final PrintWriter out;
    private final InstantSource clock;
    private final RunningSteps running = new RunningSteps();
    private final Map<Address, String> actions = new HashMap<>();
    private final Map<Address, Instant> startTimes = new HashMap<>();

    public JsonProgress(PrintWriter out, InstantSource clock) {
        this.out = out;
        this.clock = clock;
    }

    /** Prints the version message, which is the first line of every stream. */
    public synchronized void printVersion() {
        writeLine(
                "info",
                "skep " + SkepVersion.NUMBER,
                "version",
                JsonWriter.object().with("skep", SkepVersion.NUMBER).with("ui", "1.2"));
    }

    /** Prints a diagnostic, with a source snippet if one is available. */
    public synchronized void printDiagnostic(Diagnostic diagnostic, Sources sources) {
        printDiagnostic(diagnostic, sources, JsonWriter.object());
    }

    /** Prints a diagnostic with extra fields that identify the test file and run. */
    public synchronized void printDiagnostic(Diagnostic diagnostic, Sources sources, JsonWriter.Fields location) {

        JsonWriter.Fields extraFields =
                JsonWriter.object().with("diagnostic", JsonFragments.diagnostic(diagnostic, sources));
        extraFields.map().putAll(location.map());
        writeLine(
                diagnostic.isError() ? "error" : "warn",
                (diagnostic.isError() ? "Error: " : "Warning: ") + diagnostic.summary(),
                "diagnostic",
                extraFields);
    }

    /** Prints a message of any type. The given fields follow the common ones. */
    public synchronized void printMessage(String message, String type, JsonWriter.Fields extraFields) {
        writeLine("info", message, type, extraFields);
    }

    /**
     * Prints the drift, the planned changes, their summary and the output changes.
     *
     * @param priorOutputs the outputs after the last apply
     */
    public synchronized void printPlan(Plan plan, SortedMap<String, Value> priorOutputs) {
        plan.drift().forEach(change -> printChange("resource_drift", "Drift detected", change, plan));
        for (Change change : plan.changes()) {
            String action = ActionReason.action(change, plan);
            if (!action.equals("noop")) {
                printChange("planned_change", "Plan to " + action, change, plan);
            }
        }
        PlanSummary summary = PlanSummary.of(plan);
        writeLine(
                "info",
                "Plan: " + summary.plannedText(),
                "change_summary",
                JsonFragments.withOmissions(
                        summaryFields(summary, "plan")
                                .with("impact", ImpactJson.of(plan))
                                .with("releases", ReleaseNames.planJson(plan)),
                        plan.omissions()));
        JsonWriter.Fields outputs = PlanJson.outputActions(plan, priorOutputs);
        if (!outputs.map().isEmpty()) {
            printOutputs(outputs);
        }
    }

    /** Remembers the action of each resource in the plan for later events. Prints nothing. */
    public synchronized void applyStarted(Plan plan) {
        plan.changes().stream()
                .filter(change -> !(change instanceof Change.NoOp))
                .forEach(change -> actions.put(change.address(), JsonFragments.action(change)));
    }

    /** Prints the summary of a completed apply. */
    public synchronized void applyCompleted(Plan plan, State after, String operation) {
        PlanSummary summary = PlanSummary.of(plan);
        writeLine(
                "info",
                summary.completion("Apply") + " Resources: " + summary.appliedText(),
                "change_summary",
                summaryFields(summary, operation).with("releases", ReleaseNames.applyJson(plan, after)));
    }

    public synchronized void printOutputs(SortedMap<String, Value> outputs) {
        printOutputs(PlanJson.outputs(outputs));
    }

    private void printOutputs(JsonWriter.Fields outputs) {
        writeLine(
                "info",
                "Outputs: " + outputs.map().size(),
                "outputs",
                JsonWriter.object().with("outputs", outputs));
    }

    @Override
    public synchronized void print(String text) {
        writeLine("info", text, "log", JsonWriter.object());
    }

    @Override
    public synchronized void onEvent(Event event) {
        running.track(event, clock.instant());
        switch (event) {
            case Event.RefreshStarted(Address address) ->
                writeLine(
                        "info",
                        address + ": Refreshing state...",
                        "refresh_start",
                        hook(JsonWriter.object().with("resource", JsonFragments.resource(address))));
            case Event.RefreshFinished(Address address, Duration _, boolean _) ->
                writeLine(
                        "info",
                        address + ": Refresh complete",
                        "refresh_complete",
                        hook(JsonWriter.object().with("resource", JsonFragments.resource(address))));
            case Event.StepStarted(String _, Step step) -> printStarted(step);
            case Event.StepProgress(String _, Step step, ProgressLine line) ->
                printProgress(step, "running", TextSanitizer.lastLine(line.text()), levelFields(line));
            case Event.StepCompleted(String _, Step step, Duration _) -> printTitle(step, "done");
            case Event.StepFailed(String _, Step step, String error, Duration _) ->
                printHook(
                        "error",
                        "apply_errored",
                        step.address(),
                        TextSanitizer.allLines(error),
                        JsonWriter.object().with("step", step.title()));
            case Event.ChangeCompleted(Address address, String _) ->
                printHook("info", "apply_complete", address, "done", JsonWriter.object());
            case Event.PhaseEntered _, Event.StepsPlanned _ -> {}
            case Event.ReadProgress(ProgressLine line) -> writeLine("info", line.text(), "log", levelFields(line));
            case Event.Stopping(int stillRunning) ->
                writeLine("warn", "Stopping. Steps still running: " + stillRunning, "log", JsonWriter.object());
        }
    }

    @Override
    public synchronized void tick() {
        running.takeOverdue(HEARTBEAT_INTERVAL, clock.instant())
                .forEach(runningStep -> printTitle(runningStep.step(), "running"));
    }

    @Override
    public synchronized void close() {
        out.flush();
    }

    private void printStarted(Step step) {
        if (startTimes.putIfAbsent(step.address(), clock.instant()) == null) {
            printHook("info", "apply_start", step.address(), "started", JsonWriter.object());
        }
        printTitle(step, "started");
    }

    private void printTitle(Step step, String state) {
        printProgress(step, state, StepMessages.title(step), JsonWriter.object());
    }

    private void printProgress(Step step, String state, String message, JsonWriter.Fields fields) {
        printHook(
                "info",
                "apply_progress",
                step.address(),
                message,
                fields.with("step", step.title()).with("state", state));
    }

    private static JsonWriter.Fields levelFields(ProgressLine line) {
        JsonWriter.Fields fields = JsonWriter.object().with("level", line.level());
        line.tag().ifPresent(tag -> fields.with("warning_id", tag.id()));
        return fields;
    }

    private void printHook(String level, String type, Address address, String message, JsonWriter.Fields extraFields) {
        Instant now = clock.instant();
        JsonWriter.Fields fields = JsonWriter.object()
                .with("resource", JsonFragments.resource(address))
                .with("action", actions.getOrDefault(address, "update"))
                .withIf(
                        !type.equals("apply_start"),
                        "elapsed_seconds",
                        Duration.between(startTimes.getOrDefault(address, now), now)
                                .toSeconds());
        fields.map().putAll(extraFields.map());
        writeLine(level, address + ": " + message, type, hook(fields));
    }

    private static JsonWriter.Fields hook(JsonWriter.Fields fields) {
        return JsonWriter.object().with("hook", fields);
    }

    private void printChange(String type, String message, Change change, Plan plan) {
        boolean isPlanned = type.equals("planned_change");
        String reason = isPlanned ? ActionReason.forJsonLines(change, plan) : "";
        String explanation = JsonFragments.reason(change);
        JsonWriter.Fields fields = JsonWriter.object().with("resource", JsonFragments.resource(change.address()));
        if (isPlanned) {
            Address previousAddress = plan.metadata().moves().get(change.address());
            if (previousAddress != null) {
                fields.with("previous_resource", JsonFragments.resource(previousAddress));
            }
        }
        fields.with("action", isPlanned ? ActionReason.action(change, plan) : JsonFragments.action(change))
                .withIf(!reason.isEmpty(), "reason", reason)
                .withIf(!explanation.isEmpty(), "why", explanation);
        String importId = plan.metadata().imports().get(change.address());
        if (isPlanned && importId != null) {
            fields.with("importing", JsonWriter.object().with("id", importId));
        }
        writeLine(
                "info",
                change.address() + ": " + message,
                type,
                JsonWriter.object().with("change", fields));
    }

    private static JsonWriter.Fields summaryFields(PlanSummary summary, String operation) {
        JsonWriter.Fields changes = JsonWriter.object()
                .with("add", summary.add())
                .with("change", summary.change())
                .with("import", summary.imports())
                .with("remove", summary.destroy())
                .with("operation", operation);
        return JsonWriter.object().with("changes", changes);
    }

    private void writeLine(String level, String message, String type, JsonWriter.Fields extraFields) {
        JsonWriter.Fields line = JsonWriter.object()
                .with("@level", level)
                .with("@message", message)
                .with("@module", "skep.ui")
                .with(
                        "@timestamp",
                        clock.instant().truncatedTo(ChronoUnit.MICROS).toString())
                .with("type", type);
        line.map().putAll(extraFields.map());
        out.println(JsonWriter.toJson(line));
        out.flush();
    }
}
