package io.skep.cli.operation;

import io.skep.cli.access.SshConfig;
import io.skep.cli.access.TlsEngines;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.TopologySources;
import io.skep.cli.report.InterruptHandler;
import io.skep.cli.report.PreflightReporter;
import io.skep.cli.report.Signals;
import io.skep.cli.session.ApprovalPrompt;
import io.skep.cli.session.CapacityErrors;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.OutputOptions;
import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.plan.PlanSummary;
import io.skep.cli.view.plan.PlanView;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.apply.Preflight;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.text.value.Value;
import io.skep.provision.doctor.HostPreflight;
import io.skep.swarm.node.SwarmPreflight;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Takes a topology or a plan through an apply: shows the plan, asks for approval, applies it, and reports the result
 * and the next step.
 */
public final class ApplyWorkflow {
    private final CommandSession work;
    private final OutputOptions shown;
    private final boolean approved;
    private final boolean looksOver;

    public ApplyWorkflow(CommandSession work, OutputOptions shown, boolean approved) {
        this(work, shown, approved, true);
    }

    /**
     * Creates a workflow.
     *
     * @param looksOver whether to run the preflight checks before the first step
     */
    public ApplyWorkflow(CommandSession work, OutputOptions shown, boolean approved, boolean looksOver) {
        this.work = work;
        this.shown = shown;
        this.approved = approved;
        this.looksOver = looksOver;
    }

    public ExitCode planAndApply(Topology topology, LoadedTopology project, boolean destroy) throws InterruptedException {
        Optional<Plan> planned = work.plan(topology, project, destroy);
        if (planned.isEmpty()) {
            return work.unplanned();
        }
        Plan plan = planned.get();
        SortedMap<String, Value> known = work.knownOutputs();
        work.show(plan, known);
        if (PlanView.sameAsBefore(plan, known)) {
            work.report().outputs(plan.outputs());
            return ExitCode.SUCCESS;
        }
        if (work.options().expectsNothing()) {
            work.report().advice("The plan has changes, but -expect-no-changes is set. Nothing was changed.");
            return ExitCode.CHANGES;
        }
        String operation = destroy ? "destroy" : "apply";
        LocalChanges local = LocalChanges.neededBy(plan);
        local.announce(work.report());
        if (!approved && !new ApprovalPrompt(work.skep().around(), shown).agrees(work, operation, plan)) {
            work.report().advice("Canceled. Nothing was changed.");
            return ExitCode.FAILED;
        }
        return apply(plan, project.resolving(), operation, local);
    }

    /** Applies a plan that needs no approval. Changes to this machine are not part of the plan, so they still need it. */
    public ExitCode apply(Plan plan, ValueResolver resolving, String operation) throws InterruptedException {
        work.requireKeys(plan);
        LocalChanges local = LocalChanges.neededBy(plan);
        local.announce(work.report());
        if (!approved && !local.approvedBy(work.skep().around(), shown)) {
            work.report().advice("Canceled. Nothing was changed.");
            return ExitCode.FAILED;
        }
        return apply(plan, resolving, operation, local);
    }

    private ExitCode apply(Plan plan, ValueResolver resolving, String operation, LocalChanges local)
            throws InterruptedException {
        Instant start = work.skep().around().pace().now();
        work.report().begins(plan);
        ApplyResult outcome = carryOut(plan, resolving, local);
        String took = DurationFormat.inAll(
                Duration.between(start, work.skep().around().pace().now()));
        SshConfig ssh = new SshConfig(work.skep());
        try {
            ssh.write(outcome.state());
            TlsEngines.contexts(work.skep()).follow(outcome.state(), TlsEngines.lookup(work.skep()));
        } catch (UncheckedIOException | UserError unwritable) {
            // Only warn: the cluster is unaffected, and these files are just a convenience.
            work.report()
                    .advice("Warning: " + unwritable.getMessage()
                            + (unwritable.getCause() == null ? "" : ": " + unwritable.getCause()));
        }
        work.report().diagnostics(outcome.warnings(), TopologySources.of(plan));
        if (outcome.complete()) {
            work.report().done(PlanSummary.of(plan), operation, took);
            work.report().outputs(outcome.state().outputs());
            ssh.nextCommand(outcome.state()).ifPresent(work.report()::advice);
            return ExitCode.SUCCESS;
        }
        work.report().diagnostics(CapacityErrors.of(plan, outcome), TopologySources.of(plan));
        work.report().advice(unfinished(plan, outcome, operation, took));
        return outcome.interrupted()
                ? ExitCode.INTERRUPTED
                : outcome.missed().map(ExitCode::missed).orElse(ExitCode.PARTIAL);
    }

    private ApplyResult carryOut(Plan plan, ValueResolver resolving, LocalChanges local) throws InterruptedException {
        StopSignal stop = new StopSignal();
        InterruptHandler interruption = new InterruptHandler(work.report().screen(), stop, Thread.currentThread());
        try (Signals _ = Signals.during(interruption::signal)) {
            Preflight preflight = local.before(preflight(interruption), work.report());
            return new ApplyOperation(work.setting(resolving, interruption), stop, preflight).tell(plan);
        }
    }

    private Preflight preflight(EventListener listener) {
        return looksOver
                ? (plan, context) -> {
                    checkSwarm(plan, context);
                    new HostPreflight(work.skep().around().pace()::now, listener, new PreflightReporter(work.report()))
                            .over(plan, context);
                }
                : Preflight.NONE;
    }

    private void checkSwarm(Plan plan, ReadContext window) throws InterruptedException {
        List<Diagnostic> found = SwarmPreflight.check(plan, window);
        work.report().diagnostics(found, TopologySources.of(plan));
        if (found.stream().anyMatch(each -> each.severity() == Severity.ERROR)) {
            throw new PreflightFailure("This plan would fail partway, for the reasons above. Nothing was changed.");
        }
    }

    private String unfinished(Plan plan, ApplyResult outcome, String operation, String took) {
        String why = outcome.interrupted() ? "Stopped" : "Failed";
        String conditions = outcome.failed().stream()
                .filter(each -> each.step().endsWith("/conditions"))
                .map(each -> "\n" + each.address() + ": " + each.error())
                .collect(Collectors.joining());
        return conditions + "\n" + why + " after " + took + ". Steps: " + outcome.done().size() + " completed, " + outcome.failed().size() + " failed, " + outcome.skipped().size() + " not started.\n" + (outcome.missed().isPresent() ? "Completed steps are in the state. Fix the cause shown above, then run:\n  " : "Completed steps are in the state. To resume, run:\n  ") + work.skep().typed() + " " + operation + (looksOver ? "" : " -skip-preflight") + work.options().typedAgain(plan.variables().keySet());
    }
}
