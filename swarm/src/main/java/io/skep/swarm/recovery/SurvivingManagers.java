package io.skep.swarm.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.LeaderlessSwarm;
import io.skep.swarm.manager.SwarmDirectory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the Raft logs of the managers that are still reachable and selects the most up-to-date one. No other
 * reachable manager has data that the selected one is missing.
 *
 * @param best the host to recover from; the first by name if there is a tie
 * @param positionDescriptions one line per manager that describes its log position
 */
public record SurvivingManagers(Address best, List<String> positionDescriptions) {
    public SurvivingManagers {
        positionDescriptions = List.copyOf(positionDescriptions);
    }

    private record Survivor(Address host, RaftPosition position) {}

    /** Compares the reachable managers. Fails if none of them can be read. */
    public static SurvivingManagers compare(ReadContext context, LeaderlessSwarm leaderless)
            throws RemoteException, InterruptedException {
        List<Survivor> survivors = new ArrayList<>();
        for (Address host : leaderless.responding()) {
            survivors.add(new Survivor(host, readPosition(context, host)));
        }
        return new SurvivingManagers(
                selectBest(survivors).host(),
                survivors.stream()
                        .map(survivor -> survivor.host().label() + ": "
                                + survivor.position().describe())
                        .toList());
    }

    /**
     * Fails if the selected manager is autolocked. Its swarm works again only if other managers return, so the last resort
     * is a new one.
     */
    public void requireRecoverable(ReadContext context, LeaderlessSwarm leaderless)
            throws RemoteException, InterruptedException {
        String dataRoot = HostEngines.dataRoot(context, best);
        if (!context.connectReadOnly(best)
                .query(RaftCommands.testKeyEncrypted(dataRoot))
                .isSuccess()) {
            return;
        }
        List<NextStep> steps = new ArrayList<>(List.of(NextStep.manual(
                "Bring enough managers back online, at their previous addresses, and run `skep swarm unlock`. Continue only"
                        + " if you cannot, to set the Raft logs aside and start a new, empty swarm.")));
        for (Address host : leaderless.responding()) {
            steps.add(SwarmDirectory.setAside(host, HostEngines.dataRoot(context, host)));
        }
        steps.add(NextStep.skep("apply"));
        throw new UserError(
                best.label() + " is autolocked and cannot be made the only manager, because its engine would"
                        + " lose the swarm (moby/moby#36852). Nothing was changed.",
                steps);
    }

    /** Selects the highest exact position, unless another manager's file names prove that its log is longer. */
    private static Survivor selectBest(List<Survivor> survivors) {
        Optional<Survivor> bestExact = mostAdvanced(survivors, true, RaftPosition.BY_TERM);
        Optional<Survivor> bestEstimated = mostAdvanced(survivors, false, RaftPosition.BY_INDEX);
        return Stream.of(bestExact, bestEstimated)
                .flatMap(Optional::stream)
                .reduce((exact, estimated) ->
                        RaftPosition.BY_INDEX.compare(estimated.position(), exact.position()) > 0 ? estimated : exact)
                .orElseThrow();
    }

    private static Optional<Survivor> mostAdvanced(
            List<Survivor> survivors, boolean exact, Comparator<RaftPosition> comparator) {
        return survivors.stream()
                .filter(survivor -> survivor.position().isExact() == exact)
                .max(Comparator.comparing(Survivor::position, comparator)
                        .thenComparing(Comparator.comparing(Survivor::host).reversed()));
    }

    private static RaftPosition readPosition(ReadContext context, Address host)
            throws RemoteException, InterruptedException {
        ReadOnlyConnection connection = context.connectReadOnly(host);
        Optional<RaftPosition> logged = RaftPosition.parseLogLine(
                connection.query(RaftCommands.readLastVote()).stdout());
        if (logged.isPresent()) {
            return logged.get();
        }
        CommandResult files = connection.query(RaftCommands.listLogFiles(HostEngines.dataRoot(context, host)));
        return files.isSuccess() ? RaftPosition.fromFileNames(files.stdout()) : RaftPosition.UNKNOWN;
    }
}
