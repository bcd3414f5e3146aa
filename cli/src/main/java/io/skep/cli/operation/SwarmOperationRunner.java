package io.skep.cli.operation;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.report.InterruptHandler;
import io.skep.cli.report.Signals;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.OrphanStateStore;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.apply.FileUploader;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.OperationPlan;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Runs an operation on the swarm: refreshes it, executes steps under the state lock and with a journal, and reports the
 * result.
 */
public final class SwarmOperationRunner {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final CommandSession work;
    private final LoadedTopology project;
    private final Instant now;

    public SwarmOperationRunner(CommandSession work, LoadedTopology project) {
        this.work = work;
        this.project = project;
        this.now = work.skep().around().pace().now();
    }

    /** Returns the time at which the operation started. */
    public Instant now() {
        return now;
    }

    /** Returns the start time in a format that can be used in names. */
    public String stamp() {
        return STAMP.format(now);
    }

    /** Loads the state. If it has no resources, prints a hint and returns empty. */
    public Optional<State> state() {
        Optional<State> state =
                work.store().load().filter(found -> !found.resources().isEmpty());
        if (state.isEmpty()) {
            say("The state has no hosts and no swarm. Run `" + work.skep().typed() + " apply` to create them.");
        }
        return state;
    }

    public RefreshResult survey(State state) throws InterruptedException {
        return new RefreshOperation(setting()).tell(state);
    }

    /** Plans the destruction of everything in a lost state. If planning fails, reports the errors and returns empty. */
    public Optional<Plan> destruction(Topology topology, OrphanStateStore lost) throws InterruptedException {
        PlanResult planning = new PlanOperation(lost.in(setting())).tell(topology, PlanOptions.DESTROY);
        if (planning.plan().isEmpty()) {
            work.report().diagnostics(planning.diagnostics().list(), project.sources());
        }
        return planning.plan();
    }

    /**
     * Executes the steps in order. Returns empty if all succeed. Otherwise returns the exit code and, unless the
     * operation was refused, prints the command that resumes it.
     */
    public Optional<ExitCode> carriedOut(List<Step> steps, String typed) throws InterruptedException {
        State state = work.store().load().orElseThrow();
        Plan plan = OperationPlan.of(state, steps);
        work.requireKeys(plan);
        return carriedOut(plan, UnaryOperator.identity(), typed);
    }

    /**
     * Applies a plan, with the same result as executing steps.
     *
     * @param where adapts the operation's context, for example to use a state other than the topology's
     */
    public Optional<ExitCode> carriedOut(Plan plan, UnaryOperator<OperationContext> where, String typed) throws InterruptedException {
        StopSignal stop = new StopSignal();
        InterruptHandler interruption = new InterruptHandler(work.report().screen(), stop, Thread.currentThread());
        ApplyResult outcome;
        try (Signals _ = Signals.during(interruption::signal)) {
            outcome = new ApplyOperation(where.apply(work.setting(project.resolving(), interruption)), stop).tell(plan);
        }
        if (outcome.complete()) {
            return Optional.empty();
        }
        ExitCode missed = outcome.missed().map(ExitCode::missed).orElse(ExitCode.PARTIAL);
        if (missed == ExitCode.REFUSED) {
            return Optional.of(missed);
        }
        say("\n" + (outcome.interrupted() ? "Stopped" : "Failed") + ". Steps: " + outcome.done().size() + " completed, " + outcome.failed().size() + " failed, " + outcome.skipped().size() + " not started. To resume, run:\n  " + typed);
        return Optional.of(outcome.interrupted() ? ExitCode.INTERRUPTED : missed);
    }

    /** Returns a read context for the state, without refreshing it. */
    public ReadContext recorded(State state) {
        return reach(state).window();
    }

    /** Returns access to the hosts, using the connection details in the state. */
    public HostAccess reach(State state) {
        return HostAccess.of(setting(), state);
    }

    public FileUploader courier(RefreshResult survey) {
        return new FileUploader(setting(), survey.window());
    }

    /** Prints a message in the human-readable output. */
    public void say(String text) {
        work.report().advice(text);
    }

    public void warn(List<Diagnostic> warnings) {
        work.report().diagnostics(warnings.stream().distinct().toList(), Sources.NONE);
    }

    /** Reports why the operation was refused, on standard error or in the JSON output. */
    public void refuse(String why) {
        work.report().diagnostics(List.of(Diagnostic.error("Refused", why + ".")), Sources.NONE);
    }

    private OperationContext setting() {
        return work.setting(project.resolving(), work.report().screen());
    }
}
