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
import io.skep.plans.core.plan.PlanOptions;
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

/** An operation on the swarm: looks at it, does steps with lock and journal, and says what came of them. */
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

    /** When it began. */
    public Instant now() {
        return now;
    }

    /** The same as a part of names. */
    public String stamp() {
        return STAMP.format(now);
    }

    /** What is recorded; where that is nothing it is said. */
    public Optional<State> state() {
        Optional<State> state =
                work.store().load().filter(found -> !found.resources().isEmpty());
        if (state.isEmpty()) {
            say("Nothing is recorded here: no host and no swarm. To make them, type: "
                    + work.skep().typed() + " apply");
        }
        return state;
    }

    public RefreshResult survey(State state) throws InterruptedException {
        return new RefreshOperation(setting()).tell(state);
    }

    /** What it takes to take down everything of a lost state; where there is no such plan, it is said why. */
    public Optional<Plan> destruction(Topology topology, OrphanStateStore lost) throws InterruptedException {
        PlanResult planning = new PlanOperation(lost.in(setting())).tell(topology, PlanOptions.DESTROY);
        if (planning.plan().isEmpty()) {
            work.report().diagnostics(planning.diagnostics().list(), project.sources());
        }
        return planning.plan();
    }

    /** Does steps one after the other; empty where all are done, else the exit code, and what to type is said. */
    public Optional<ExitCode> carriedOut(List<Step> steps, String typed) throws InterruptedException {
        State state = work.store().load().orElseThrow();
        Plan plan = OperationPlan.of(state, steps);
        work.requireKeys(plan);
        return carriedOut(plan, UnaryOperator.identity(), typed);
    }

    /** The same with a plan, for the state that {@code where} puts in place of the topology's. */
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
        say("\n" + (outcome.interrupted() ? "Stopped" : "Failed") + ": of the steps, "
                + outcome.done().size() + " done, " + outcome.failed().size() + " failed, "
                + outcome.skipped().size() + " not begun. To go on from there, type:\n  " + typed);
        return Optional.of(outcome.interrupted() ? ExitCode.INTERRUPTED : missed);
    }

    /** The window on what is recorded, without a look at all of it. */
    public ReadContext recorded(State state) {
        return reach(state).window();
    }

    /** The way to hosts as they are recorded. */
    public HostAccess reach(State state) {
        return HostAccess.of(setting(), state);
    }

    public FileUploader courier(RefreshResult survey) {
        return new FileUploader(setting(), survey.window());
    }

    /** Says something that people and scripts without {@code -json} read. */
    public void say(String text) {
        work.report().advice(text);
    }

    public void warn(List<Diagnostic> warnings) {
        work.report().diagnostics(warnings.stream().distinct().toList(), Sources.NONE);
    }

    /** Says on the error stream, and to programs, why nothing is done. */
    public void refuse(String why) {
        work.report().diagnostics(List.of(Diagnostic.error("Refused", why + ".")), Sources.NONE);
    }

    private OperationContext setting() {
        return work.setting(project.resolving(), work.report().screen());
    }
}
