package io.skep.cli.view.progress;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.cli.view.plan.ActionReason;
import io.skep.cli.view.plan.JsonFragments;
import io.skep.cli.view.plan.PlanJson;
import io.skep.cli.view.plan.PlanSummary;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;

/**
 * What {@code -json} prints: one JSON object a line, with Terraform's message types and keys. Progress of a resource
 * is told when one of its steps begins, says something or ends, and every ten seconds besides.
 */
public final class JsonProgress implements ProgressDisplay {
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private final PrintWriter out;
    private final InstantSource clock;
    private final RunningSteps running = new RunningSteps();
    private final Map<Address, String> actions = new HashMap<>();
    private final Map<Address, Instant> begun = new HashMap<>();

    public JsonProgress(PrintWriter out, InstantSource clock) {
        this.out = out;
        this.clock = clock;
    }

    /** The first line of every stream. */
    public synchronized void version(String version) {
        print(
                "info",
                "skep " + version,
                "version",
                JsonWriter.object().with("skep", version).with("ui", "1.2"));
    }

    /** One diagnostic, with its line of the file where that is given. */
    public synchronized void diagnostic(Diagnostic diagnostic, Sources sources) {
        diagnostic(diagnostic, sources, JsonWriter.object());
    }

    /** The same of something in a run of a test. */
    public synchronized void diagnostic(Diagnostic diagnostic, Sources sources, JsonWriter.Fields where) {
        boolean error = diagnostic.severity() == Severity.ERROR;
        JsonWriter.Fields more = JsonWriter.object().with("diagnostic", JsonFragments.diagnostic(diagnostic, sources));
        more.map().putAll(where.map());
        print(error ? "error" : "warn", (error ? "Error: " : "Warning: ") + diagnostic.summary(), "diagnostic", more);
    }

    /** A line of another type, with these fields behind those that all have. */
    public synchronized void line(String message, String type, JsonWriter.Fields more) {
        print("info", message, type, more);
    }

    /** Drift, changes, their summary, and what becomes of the outputs, which are {@code known} as they were after the last apply. */
    public synchronized void plan(Plan plan, SortedMap<String, Value> known) {
        plan.drift().forEach(change -> change("resource_drift", "Drift detected", change, plan));
        for (Change change : plan.changes()) {
            String action = ActionReason.action(change, plan);
            if (!action.equals("noop")) {
                change("planned_change", "Plan to " + action, change, plan);
            }
        }
        PlanSummary summary = PlanSummary.of(plan);
        summary("Plan: " + summary.text(), summary, "plan");
        JsonWriter.Fields outputs = PlanJson.outputActions(plan, known);
        if (!outputs.map().isEmpty()) {
            outputs(outputs);
        }
    }

    /** Prints nothing; the events that follow name the actions of this plan. */
    public synchronized void begins(Plan plan) {
        plan.changes().stream()
                .filter(change -> !(change instanceof Change.NoOp))
                .forEach(change -> actions.put(change.address(), JsonFragments.action(change)));
    }

    /** What an apply has done in all. */
    public synchronized void applied(PlanSummary summary, String operation) {
        summary("Apply complete: " + summary.done(), summary, operation);
    }

    public synchronized void outputs(SortedMap<String, Value> outputs) {
        outputs(PlanJson.outputs(outputs));
    }

    private void outputs(JsonWriter.Fields outputs) {
        print(
                "info",
                "Outputs: " + outputs.map().size(),
                "outputs",
                JsonWriter.object().with("outputs", outputs));
    }

    @Override
    public synchronized void say(String text) {
        print("info", text, "log", JsonWriter.object());
    }

    @Override
    public synchronized void on(Event event) {
        running.note(event, clock.instant());
        switch (event) {
            case Event.LookStarted(Address address) ->
                print(
                        "info",
                        address + ": looking",
                        "refresh_start",
                        hook(JsonWriter.object().with("resource", JsonFragments.resource(address))));
            case Event.LookEnded(Address address, Duration _) ->
                print(
                        "info",
                        address + ": looked at",
                        "refresh_complete",
                        hook(JsonWriter.object().with("resource", JsonFragments.resource(address))));
            case Event.StepStarted(String _, Step step) -> started(step);
            case Event.StepLine(String _, Step step, String line) -> progress(step, "running", TextSanitizer.line(line));
            case Event.StepDone(String _, Step step, Duration _) -> progress(step, "done", step.title());
            case Event.StepFailed(String _, Step step, String error, Duration _) ->
                act(
                        "error",
                        "apply_errored",
                        step.address(),
                        TextSanitizer.lines(error),
                        JsonWriter.object().with("step", step.title()));
            case Event.Settled(Address address, String _) ->
                act("info", "apply_complete", address, "done", JsonWriter.object());
            case Event.Stopping(int left) -> print("warn", "stopping, running steps: " + left, "log", JsonWriter.object());
        }
    }

    @Override
    public synchronized void tick() {
        running.overdue(SILENCE, clock.instant())
                .forEach(act -> progress(act.step(), "running", act.step().title()));
    }

    @Override
    public synchronized void close() {
        out.flush();
    }

    private void started(Step step) {
        if (begun.putIfAbsent(step.address(), clock.instant()) == null) {
            act("info", "apply_start", step.address(), "begun", JsonWriter.object());
        }
        progress(step, "started", step.title());
    }

    private void progress(Step step, String state, String message) {
        act(
                "info",
                "apply_progress",
                step.address(),
                message,
                JsonWriter.object().with("step", step.title()).with("state", state));
    }

    private void act(String level, String type, Address address, String message, JsonWriter.Fields more) {
        Instant now = clock.instant();
        JsonWriter.Fields fields = JsonWriter.object()
                .with("resource", JsonFragments.resource(address))
                .with("action", actions.getOrDefault(address, "update"))
                .withIf(
                        !type.equals("apply_start"),
                        "elapsed_seconds",
                        Duration.between(begun.getOrDefault(address, now), now).toSeconds());
        fields.map().putAll(more.map());
        print(level, address + ": " + message, type, hook(fields));
    }

    private static JsonWriter.Fields hook(JsonWriter.Fields fields) {
        return JsonWriter.object().with("hook", fields);
    }

    private void change(String type, String message, Change change, Plan plan) {
        boolean planned = type.equals("planned_change");
        String reason = planned ? ActionReason.inStream(change, plan) : "";
        String why = JsonFragments.reason(change);
        JsonWriter.Fields fields = JsonWriter.object().with("resource", JsonFragments.resource(change.address()));
        if (planned) {
            Address from = plan.terms().moves().get(change.address());
            if (from != null) {
                fields.with("previous_resource", JsonFragments.resource(from));
            }
        }
        fields.with("action", planned ? ActionReason.action(change, plan) : JsonFragments.action(change))
                .withIf(!reason.isEmpty(), "reason", reason)
                .withIf(!why.isEmpty(), "why", why);
        String id = plan.terms().imported().get(change.address());
        if (planned && id != null) {
            fields.with("importing", JsonWriter.object().with("id", id));
        }
        print("info", change.address() + ": " + message, type, JsonWriter.object().with("change", fields));
    }

    private void summary(String message, PlanSummary summary, String operation) {
        JsonWriter.Fields changes = JsonWriter.object()
                .with("add", summary.add())
                .with("change", summary.change())
                .with("import", summary.imports())
                .with("remove", summary.destroy())
                .with("operation", operation);
        print("info", message, "change_summary", JsonWriter.object().with("changes", changes));
    }

    private void print(String level, String message, String type, JsonWriter.Fields more) {
        JsonWriter.Fields line = JsonWriter.object()
                .with("@level", level)
                .with("@message", message)
                .with("@module", "skep.ui")
                .with(
                        "@timestamp",
                        clock.instant().truncatedTo(ChronoUnit.MICROS).toString())
                .with("type", type);
        line.map().putAll(more.map());
        out.println(JsonWriter.text(line));
        out.flush();
    }
}
