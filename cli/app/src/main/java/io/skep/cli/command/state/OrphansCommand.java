package io.skep.cli.command.state;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.OtherWorkspaces;
import io.skep.cli.operation.ApplyWorkflow;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.NextStepFormat;
import io.skep.cli.view.OrphansView;
import io.skep.drivers.host.TaggedHosts;
import io.skep.drivers.host.orphan.OrphanStateStore;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.SalvageResult;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.Wording;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Lists orphans: hosts that are tagged with the topology's name but are not in the state of any of its workspaces. With
 * {@code -destroy}, destroys the orphans that belonged to one lost state.
 */
@Command(
        name = "orphans",
        description = {
            "List hosts of this topology that are not in the state.",
            "They belong to a lost state, or to the state of another directory."
        },
        footer = "  skep orphans")
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.PLAN_VIEW})
public final class OrphansCommand extends TopologyCommand {
    @Option(
            names = "--destroy",
            paramLabel = "LINEAGE",
            description = "Destroy the hosts of the lost state with this lineage.")
    private @Nullable String lostLineage;

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        return options.run(session ->
                session.withWholeTopology((topology, loaded) -> runLockingIfNeeded(session, topology, loaded)));
    }

    /**
     * Runs the command. With {@code -destroy}, holds the state lock so that no other run can import the hosts in the
     * meantime.
     */
    private ExitCode runLockingIfNeeded(CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        if (lostLineage == null) {
            return run(session, topology, loaded);
        }
        try (StateLock _ = options.planning().lock().acquire(session.backend().store(), "orphans")) {
            return run(session, topology, loaded);
        }
    }

    private ExitCode run(CommandSession session, Topology topology, LoadedTopology loaded) throws InterruptedException {
        // Use whatever is readable: users look for orphans precisely when the state is damaged or lost.
        SalvageResult salvaged = session.backend().store().salvage();
        salvaged.messages().forEach(session.reporter()::hint);
        State state = salvaged.state()
                .orElseGet(() -> OrphanStateStore.of(topology.name(), /* lineage= */ "", /* hosts= */ List.of())
                        .state());
        OtherWorkspaces otherWorkspaces = OtherWorkspaces.of(session.skep(), options.variableInputs());
        if (lostLineage != null) {
            // No state but some messages: a state exists, and none of it could be read.
            if (salvaged.state().isEmpty() && !salvaged.messages().isEmpty()) {
                throw new UserError("The state in " + session.backend().store().location()
                        + " cannot be read, and these hosts may belong to it. Provide its encryption key. If the key is"
                        + " permanently lost, move the state elsewhere first. Nothing was destroyed.");
            }
            requireLostLineage(session, state, otherWorkspaces, lostLineage);
        }
        OrphanStateStore emptyStore = OrphanStateStore.of(topology.name(), state.lineage(), List.of());
        TaggedHosts tagged =
                TaggedHosts.of(HostAccess.of(session.operationContext(loaded.resolver()), emptyStore.state())
                        .readContext());
        // A tagged host is an orphan unless it has another workspace's lineage, or has the current lineage and is in
        // the current state.
        List<TaggedHosts.TaggedHost> orphans = tagged.hosts().stream()
                .filter(host -> !otherWorkspaces.workspaceByLineage().containsKey(host.lineage()))
                .filter(host -> !host.lineage().equals(state.lineage())
                        || state.resource(host.tagged().tag().address()).isEmpty())
                .toList();
        OrphansView view = new OrphansView(topology.name(), orphans, tagged, otherWorkspaces.readErrors());
        if (lostLineage != null) {
            return destroy(session, topology, loaded, view, lostLineage);
        } else if (options.output().json()) {
            session.skep().context().out().println(JsonWriter.toJson(view.json()));
        } else {
            session.reporter().hint(view.warnings() + view.text());
            printHints(session, state, orphans);
        }
        return ExitCode.SUCCESS;
    }

    private static void printHints(CommandSession session, State state, List<TaggedHosts.TaggedHost> orphans) {
        String program = session.skep().invocation();
        orphans.stream().map(TaggedHosts.TaggedHost::lineage).distinct().forEach(lineage -> {
            if (lineage.equals(state.lineage())) {
                session.reporter()
                        .hint(
                                "\nSome of these hosts belong to the current state but are missing from it. To import them, run: "
                                        + program + " recover");
            } else {
                session.reporter()
                        .hint("\nLineage " + lineage
                                + ": if its state is in another directory, leave these hosts alone."
                                + (state.resources().isEmpty()
                                        ? "\nIf that state is lost, import the hosts with: " + program
                                                + " recover -lineage=" + lineage
                                        : "")
                                + "\nIf that state is lost, destroy the hosts with: " + program + " orphans -destroy="
                                + lineage);
            }
        });
    }

    /**
     * Fails if the lineage belongs to the current state or to another workspace, or if that cannot be ruled out because
     * a workspace's state is unreadable.
     */
    private static void requireLostLineage(
            CommandSession session, State state, OtherWorkspaces otherWorkspaces, String lineage) {
        String program = session.skep().invocation();
        if (lineage.equals(state.lineage())) {
            throw new UserError("That lineage belongs to the current state. To destroy all of its resources, run `"
                    + program + " destroy`.");
        }
        otherWorkspaces.requireUnowned(lineage, session.skep());
        otherWorkspaces.requireAllReadable(lineage, session.skep());
    }

    private ExitCode destroy(
            CommandSession session, Topology topology, LoadedTopology loaded, OrphansView view, String lineage)
            throws InterruptedException {
        List<TaggedHosts.TaggedHost> targets = view.orphans().stream()
                .filter(host -> host.lineage().equals(lineage))
                .toList();
        if (targets.isEmpty()) {
            session.reporter()
                    .hint(view.warnings() + "No host of \"" + topology.name() + "\" is tagged with lineage " + lineage
                            + ". Nothing to do.");
            return view.searchResult().failures().isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILED;
        }
        // Rebuild the lost state from the hosts' tags, so that an ordinary destroy plan can remove the hosts.
        OrphanStateStore lostStore = OrphanStateStore.of(topology.name(), lineage, targets);
        PlanResult result = new PlanOperation(lostStore.applyTo(session.operationContext(loaded.resolver())))
                .run(topology, PlanOptions.DESTROY);
        Optional<Plan> plan = result.plan();
        if (plan.isEmpty()) {
            session.reporter().diagnostics(result.diagnostics().list(), loaded.sources());
            return ExitCode.FAILED;
        }
        session.planner().show(plan.get(), new TreeMap<>());
        if (!view.warnings().isEmpty()) {
            // Show which drivers could not be queried. Otherwise the user would assume that no orphans remain
            // afterward.
            session.reporter().hint(view.warnings().stripTrailing());
        }
        NextStep resume = NextStep.skep("orphans", "-destroy=" + lineage);
        String commandLine = NextStepFormat.line(resume, session.skep().invocation());
        ConfirmationPrompt prompt = ConfirmationPrompt.requiringYes(
                session.skep(),
                "\nDestroy "
                        + (targets.size() == 1
                                ? "this host and all its data?"
                                : "these " + targets.size() + " hosts and all their data?"));
        if (!autoApprove && !options.output().canPrompt()) {
            session.reporter().hint("Canceled. Nothing was changed.");
            return ExitCode.FAILED;
        }
        Optional<ExitCode> declined = autoApprove ? Optional.empty() : prompt.ask(commandLine + " -auto-approve");
        if (declined.isPresent()) {
            return declined.get();
        }
        Optional<ExitCode> failure = new ApplyWorkflow(session, /* autoApprove= */ true)
                .run(plan.get(), loaded.resolver(), lostStore::applyTo, Optional.empty(), resume);
        if (failure.isEmpty()) {
            session.reporter().hint("\nDestroyed " + Wording.count(targets.size(), "host") + ".");
        }
        return failure.orElse(ExitCode.SUCCESS);
    }
}
