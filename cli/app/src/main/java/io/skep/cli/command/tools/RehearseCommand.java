package io.skep.cli.command.tools;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.rehearsal.ClusterCopy;
import io.skep.cli.rehearsal.PendingChange;
import io.skep.cli.rehearsal.Rehearsal;
import io.skep.cli.rehearsal.RehearsalReport;
import io.skep.cli.report.Reporter;
import io.skep.cli.report.Signals;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.RehearsalView;
import io.skep.cli.view.plan.PlanView;
import io.skep.cli.view.progress.JsonProgress;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.remote.RemoteException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Tries the pending change on a throwaway copy of the cluster. The real cluster and its state are only read. */
@Command(
        name = "rehearse",
        description = {
            "Try the pending change on a throwaway copy of the cluster.",
            "Builds the copy from the state, on lab hosts, and exits as apply did on the copy. The real cluster is only read."
        },
        footer = {"  skep rehearse", "  skep rehearse -simulated"})
@UsesFlags({
    SessionFlags.PARALLELISM,
    SessionFlags.LOCKING,
    SessionFlags.PLAN_VIEW,
    SessionFlags.PLANNING,
    SessionFlags.CONVERGING
})
public final class RehearseCommand extends TopologyCommand {

    @Option(
            names = "--simulated",
            description = "Use simulated hosts, which need no Docker Engine and run no containers.")
    private boolean simulated;

    /**
     * The change to rehearse. {@link #plan} sets it under the state lock, and it is rehearsed once the lock is
     * released.
     */
    private Optional<PendingChange> pending = Optional.empty();

    @Override
    public Integer call() throws Exception {
        return options.run(session -> {
            try (ClusterCopy copy = ClusterCopy.acquire(session.dataDirectory())) {
                if (copy.exists()) {
                    session.reporter().hint("Removing the copy that an earlier rehearsal left behind.");
                    if (!remove(session, copy)) {
                        return ExitCode.FAILED;
                    }
                }
                ExitCode planned = session.withTopology(
                        (topology, loaded) -> session.underLock("rehearse", () -> plan(session, topology, loaded)));
                return pending.isPresent() ? rehearse(session, pending.get(), copy) : planned;
            }
        });
    }

    /** Shows the plan for the real cluster, and sets {@link #pending} if there is something to rehearse. */
    private ExitCode plan(CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        Optional<State> stored = session.store().load();
        State state = stored.orElseGet(() -> State.empty("", topology.name()));
        Optional<Plan> plan = stored.isPresent()
                ? session.planner().plan(topology, loaded, /* destroy= */ false)
                : session.planner().planWithoutState(topology, loaded, state);
        if (plan.isEmpty()) {
            return session.planner().failureExitCode();
        }
        session.planner().show(plan.get(), state.outputs());
        if (options.planning().expectsNoChanges() && !PlanView.isUnchanged(plan.get(), state.outputs())) {
            session.reporter()
                    .hint(PlanView.unexpectedChanges(plan.get(), state.outputs()) + " Nothing was rehearsed.");
            return ExitCode.CHANGES;
        } else if (plan.get().steps().isEmpty()) {
            session.reporter().hint("There is nothing to rehearse.");
        } else {
            pending = Optional.of(
                    PendingChange.of(session.planner().plannedTopology(), state, plan.get(), loaded.resolver()));
        }
        return ExitCode.SUCCESS;
    }

    private ExitCode rehearse(CommandSession session, PendingChange change, ClusterCopy copy)
            throws RemoteException, InterruptedException {
        Reporter reporter = session.reporter();
        StopSignal stop = new StopSignal();
        Rehearsal rehearsal = new Rehearsal(
                change,
                copy,
                session.operationContext(change.resolver()),
                session.skep().context().components().get(),
                reporter,
                stop,
                simulated || change.isSimulated());
        Optional<RehearsalReport> report;
        boolean removed;
        // The handler stays installed until the copy is gone, so that Ctrl-C cannot cut the removal short.
        try (Signals _ = Signals.install(stop::request)) {
            try {
                report = Optional.of(rehearsal.run());
            } catch (InterruptedException _) {
                report = Optional.empty();
            } finally {
                reporter.hint("\nRemoving the copy.");
                removed = remove(session, copy);
            }
        }
        if (report.isEmpty()) {
            reporter.hint("The rehearsal was interrupted. The real cluster was not changed.");
            return ExitCode.INTERRUPTED;
        } else if (reporter.display() instanceof JsonProgress json) {
            json.printMessage(
                    RehearsalView.summary(report.get()),
                    "rehearsal",
                    JsonWriter.object().with("rehearsal", RehearsalView.json(report.get())));
        } else {
            reporter.hint(RehearsalView.text(report.get()));
        }
        return !removed && report.get().exitCode() == ExitCode.SUCCESS
                ? ExitCode.FAILED
                : report.get().exitCode();
    }

    /**
     * Removes the copy and returns whether that worked. A failure is reported instead of thrown, so that it does not
     * hide the rehearsal's own result.
     */
    private static boolean remove(CommandSession session, ClusterCopy copy) throws InterruptedException {
        try {
            copy.remove();
            return true;
        } catch (RemoteException | UserError | UncheckedIOException e) {
            Diagnostic error = Diagnostic.error("Cannot remove the copy", String.valueOf(e.getMessage()))
                    .withHint("Fix the error. The next `skep rehearse` removes what is left.");
            session.reporter().diagnostics(List.of(error), Sources.NONE);
            return false;
        }
    }
}
