package io.skep.cli.command;

import io.skep.cli.ExitCode;
import io.skep.cli.show.Elapsed;
import io.skep.cli.show.PlanText;
import io.skep.cli.show.Summary;
import io.skep.plans.apply.ApplyStory;
import io.skep.plans.apply.Listener;
import io.skep.plans.apply.Outcome;
import io.skep.plans.apply.Preflight;
import io.skep.plans.apply.Resolving;
import io.skep.plans.apply.Stop;
import io.skep.plans.apply.Window;
import io.skep.plans.failure.Unfit;
import io.skep.plans.failure.UserError;
import io.skep.plans.plan.Plan;
import io.skep.plans.text.Diagnostic;
import io.skep.plans.text.Severity;
import io.skep.plans.text.value.Value;
import io.skep.plans.topology.Topology;
import io.skep.provision.doctor.HostPreflight;
import io.skep.swarm.node.SwarmPreflight;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** From a topology or a plan to done: show, ask, do, and say what came of it and what to type next. */
final class Applying {
    private final Work work;
    private final ShownOptions shown;
    private final boolean approved;
    private final boolean looksOver;

    Applying(Work work, ShownOptions shown, boolean approved) {
        this(work, shown, approved, true);
    }

    /** The same; {@code looksOver}: whether hosts are looked over first. */
    Applying(Work work, ShownOptions shown, boolean approved, boolean looksOver) {
        this.work = work;
        this.shown = shown;
        this.approved = approved;
        this.looksOver = looksOver;
    }

    ExitCode planAndApply(Topology topology, Project project, boolean destroy) throws InterruptedException {
        Optional<Plan> planned = work.plan(topology, project, destroy);
        if (planned.isEmpty()) {
            return work.unplanned();
        }
        Plan plan = planned.get();
        SortedMap<String, Value> known = work.knownOutputs();
        work.show(plan, known);
        if (PlanText.sameAsBefore(plan, known)) {
            work.report().outputs(plan.outputs());
            return ExitCode.SUCCESS;
        }
        if (work.options().expectsNothing()) {
            work.report().advice("There are changes, and none were expected. Nothing was done.");
            return ExitCode.CHANGES;
        }
        String operation = destroy ? "destroy" : "apply";
        LocalChanges local = LocalChanges.neededBy(plan);
        local.announce(work.report());
        if (!approved && !new Question(work.skep().around(), shown).agrees(work, operation, plan)) {
            work.report().advice("Nothing was done.");
            return ExitCode.FAILED;
        }
        return apply(plan, project.resolving(), operation, local);
    }

    /** Applies a plan that needs no approval. Changes to this machine are not part of the plan, so they still need it. */
    ExitCode apply(Plan plan, Resolving resolving, String operation) throws InterruptedException {
        work.requireKeys(plan);
        LocalChanges local = LocalChanges.neededBy(plan);
        local.announce(work.report());
        if (!approved && !local.approvedBy(work.skep().around(), shown)) {
            work.report().advice("Nothing was done.");
            return ExitCode.FAILED;
        }
        return apply(plan, resolving, operation, local);
    }

    private ExitCode apply(Plan plan, Resolving resolving, String operation, LocalChanges local)
            throws InterruptedException {
        Instant start = work.skep().around().pace().now();
        work.report().begins(plan);
        Outcome outcome = carryOut(plan, resolving, local);
        String took = Elapsed.inAll(
                Duration.between(start, work.skep().around().pace().now()));
        SshConfig ssh = new SshConfig(work.skep());
        try {
            ssh.write(outcome.state());
            TlsEngines.contexts(work.skep()).follow(outcome.state(), TlsEngines.lookup(work.skep()));
        } catch (UncheckedIOException | UserError unwritable) {
            // The cluster is as asked for; only a convenience is missing.
            work.report()
                    .advice("Warning: " + unwritable.getMessage()
                            + (unwritable.getCause() == null ? "" : ": " + unwritable.getCause()));
        }
        work.report().diagnostics(outcome.warnings(), ReadSources.of(plan));
        if (outcome.complete()) {
            work.report().done(Summary.of(plan), operation, took);
            work.report().outputs(outcome.state().outputs());
            ssh.nextCommand(outcome.state()).ifPresent(work.report()::advice);
            return ExitCode.SUCCESS;
        }
        work.report().diagnostics(Shortages.of(plan, outcome), ReadSources.of(plan));
        work.report().advice(unfinished(plan, outcome, operation, took));
        return outcome.interrupted()
                ? ExitCode.INTERRUPTED
                : outcome.missed().map(ExitCode::missed).orElse(ExitCode.PARTIAL);
    }

    private Outcome carryOut(Plan plan, Resolving resolving, LocalChanges local) throws InterruptedException {
        Stop stop = new Stop();
        Interruption interruption = new Interruption(work.report().screen(), stop, Thread.currentThread());
        try (Signals _ = Signals.during(interruption::signal)) {
            Preflight preflight = local.before(preflight(interruption), work.report());
            return new ApplyStory(work.setting(resolving, interruption), stop, preflight).tell(plan);
        }
    }

    private Preflight preflight(Listener listener) {
        return looksOver
                ? (plan, context) -> {
                    checkSwarm(plan, context);
                    new HostPreflight(work.skep().around().pace()::now, listener, new PreflightReport(work.report()))
                            .over(plan, context);
                }
                : Preflight.NONE;
    }

    private void checkSwarm(Plan plan, Window window) throws InterruptedException {
        List<Diagnostic> found = SwarmPreflight.check(plan, window);
        work.report().diagnostics(found, ReadSources.of(plan));
        if (found.stream().anyMatch(each -> each.severity() == Severity.ERROR)) {
            throw new Unfit("This plan would fail partway, for the reasons above. Nothing was changed.");
        }
    }

    private String unfinished(Plan plan, Outcome outcome, String operation, String took) {
        String why = outcome.interrupted() ? "Stopped" : "Failed";
        String conditions = outcome.failed().stream()
                .filter(each -> each.step().endsWith("/conditions"))
                .map(each -> "\n" + each.address() + ": " + each.error())
                .collect(Collectors.joining());
        return conditions + "\n" + why + " after " + took + ": of the steps, "
                + outcome.done().size() + " done, "
                + outcome.failed().size() + " failed, " + outcome.skipped().size() + " not begun.\n"
                + (outcome.missed().isPresent()
                        ? "Completed steps are in the state. Fix the cause shown above, then run:\n  "
                        : "What is done is recorded. To go on from there, type:\n  ")
                + work.skep().typed() + " " + operation + (looksOver ? "" : " -skip-preflight")
                + work.options().typedAgain(plan.variables().keySet());
    }
}
