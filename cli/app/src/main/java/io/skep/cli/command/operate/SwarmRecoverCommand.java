package io.skep.cli.command.operate;

import io.skep.cli.operate.RecoveryChoice;
import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.swarm.cluster.recovery.InterruptedRecovery;
import io.skep.swarm.cluster.recovery.SurvivingManagers;
import io.skep.swarm.manager.LeaderlessSwarm;
import io.skep.swarm.manager.Managers;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code skep swarm recover}. After the quorum is permanently lost, makes one surviving manager the swarm's
 * only manager.
 */
@Command(
        name = "recover",
        description = {
            "Recover from permanent quorum loss, using one manager.",
            "Without -disaster, only shows what it would do."
        },
        footer = {"  skep swarm recover", "  skep swarm recover -disaster"})
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.IMPACT})
public final class SwarmRecoverCommand extends TopologyCommand {
    private static final NextStep RECOVER = NextStep.skep("swarm", "recover", "-disaster");

    @Option(
            names = "--disaster",
            description = "Confirm that the other managers are permanently lost, along with any unreplicated changes.")
    private boolean disaster;

    @Option(names = "--auto-approve", description = "Skip interactive approval. Requires -disaster.")
    private boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        return CommandRun.run(options, /* mayAsk= */ !autoApprove, this::recover);
    }

    private ExitCode recover(CommandRun run) throws InterruptedException {
        AppliedCluster cluster = run.refresh();
        try {
            return switch (Managers.find(cluster.view())) {
                case Managers.SearchResult.Reached reached -> finishInterrupted(run, cluster, reached);
                case Managers.SearchResult.NoSwarm() ->
                    throw new UserError(
                            "The swarm cannot be recovered, because none of its managers remains.",
                            NextStep.manual(
                                    "If you have a backup, create the hosts and run `skep swarm restore FILE -host=NAME`. Continue only without one, to start a new, empty swarm."),
                            NextStep.skep("apply"));
                case Managers.SearchResult.Unavailable unavailable -> recoverQuorum(run, cluster, unavailable);
            };
        } catch (RemoteException e) {
            throw new UserError(Wording.sentence(String.valueOf(e.getMessage())), e);
        }
    }

    private ExitCode finishInterrupted(CommandRun run, AppliedCluster cluster, Managers.SearchResult.Reached reached)
            throws RemoteException, InterruptedException {
        Optional<InterruptedRecovery> unfinished = InterruptedRecovery.detect(cluster.view(), reached);
        if (unfinished.isEmpty()) {
            run.print("The swarm has a leader and a quorum. There is nothing to recover.");
            return ExitCode.SUCCESS;
        }
        run.print("A recovery was interrupted after " + reached.engine().host()
                + " became the only manager. These node entries still have to be removed: "
                + String.join(", ", unfinished.get().staleManagers()) + ".");
        return execute(run, cluster, unfinished.get().host());
    }

    private ExitCode recoverQuorum(CommandRun run, AppliedCluster cluster, Managers.SearchResult.Unavailable swarm)
            throws RemoteException, InterruptedException {
        LeaderlessSwarm leaderless = swarm.leaderless()
                .filter(LeaderlessSwarm::hasLostQuorum)
                .orElseThrow(() -> new UserError(Wording.sentence(swarm.reason()), swarm.nextSteps()));
        SurvivingManagers survivors = SurvivingManagers.compare(cluster.view(), leaderless);
        survivors.requireRecoverable(cluster.view(), leaderless);
        run.print(describeRecovery(leaderless, survivors));
        Set<String> services = SurvivingManagers.runningServices(cluster.view(), leaderless);
        if (!services.isEmpty()) {
            run.print("Services with tasks on the reachable managers: " + String.join(", ", services) + ".\n");
        }
        return execute(run, cluster, survivors.best());
    }

    private ExitCode execute(CommandRun run, AppliedCluster cluster, Address survivor) throws InterruptedException {
        Approval approval = disaster
                ? DisasterApproval.declared(run, autoApprove, RECOVER)
                : DisasterApproval.undeclared(
                        run, NextStep.manual("Make sure that the other managers are permanently lost."), RECOVER);
        return run.complete(
                cluster,
                RecoveryChoice.recover(cluster.state(), survivor, run.timestamp()),
                approval,
                RECOVER,
                () -> "The swarm now runs with one manager. To restore the other managers, run `" + skep().invocation()
                        + " apply`.");
    }

    private static String describeRecovery(LeaderlessSwarm leaderless, SurvivingManagers survivors) {
        String survivor = survivors.best().label();
        return Wording.sentence(leaderless.describe()) + "\n\n" + "Raft log positions of the reachable managers:\n"
                + survivors.positionDescriptions().stream()
                        .map(position -> "  " + position + "\n")
                        .collect(Collectors.joining())
                + "\nskep will perform the following actions:\n"
                + "  1. Back up the Raft log, certificates and keys on " + survivor + ", next to the originals.\n"
                + "  2. Make " + survivor + " the only manager, with the services, networks, secrets and nodes"
                + " in its Raft log.\n" + "  3. Remove the node entries of the other managers.\n"
                + "\nChanges that the other managers accepted but did not replicate to " + survivor + " will be lost.\n"
                + "The other managers lose their identities, so any that return must leave and rejoin the swarm.\n"
                + "A worker keeps its tasks, unless it is down or does not reconnect in time.\n";
    }
}
