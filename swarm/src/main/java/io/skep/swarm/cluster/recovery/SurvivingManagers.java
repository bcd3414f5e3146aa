package io.skep.swarm.cluster.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.ListedContainer;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.LeaderlessSwarm;
import io.skep.swarm.manager.SwarmDirectory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    /**
     * Returns the services that have a task on a manager that responds. A swarm without a leader lists no services, so only the
     * containers tell of those that skep does not manage.
     */
    public static SortedSet<String> runningServices(ReadContext context, LeaderlessSwarm leaderless)
            throws RemoteException, InterruptedException {
        SortedSet<String> names = new TreeSet<>();
        for (Address host : leaderless.responding()) {
            HostEngines.reader(context, host).containers(/* all= */ false).stream()
                    .map(ListedContainer::serviceName)
                    .filter(name -> !name.isEmpty())
                    .forEach(name -> names.add(name));
        }
        return names;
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

    /**
     * The position of the last entry in a manager's Raft log.
     *
     * <p>An engine without a leader starts an election and logs the term and index of its last entry. If the engine's log
     * has no such line, the names of its snapshots and write-ahead log files give a lower bound.
     *
     * @param term the term of the last entry, or 0 if the position was derived from file names
     * @param index the index of the last entry, or a lower bound for it
     */
    record RaftPosition(long term, long index) {

        /** Orders exact positions by term and then by index, as a Raft election does. */
        static final Comparator<RaftPosition> BY_TERM =
                Comparator.comparingLong(RaftPosition::term).thenComparingLong(RaftPosition::index);

        /** Orders positions by index alone, for use when a term is unknown. */
        static final Comparator<RaftPosition> BY_INDEX = Comparator.comparingLong(RaftPosition::index);

        static final RaftPosition UNKNOWN = new RaftPosition(0, 0);

        private static final Pattern LOG_POSITION = Pattern.compile("logterm: (\\d+), index: (\\d+)");
        private static final Pattern FILE_NAME = Pattern.compile("[0-9a-f]{16}-([0-9a-f]{16})\\.(snap|wal)");

        /** Parses the first position in a line of the engine's log, which is the engine's own position. */
        static Optional<RaftPosition> parseLogLine(String line) {
            Matcher matcher = LOG_POSITION.matcher(line);
            return matcher.find()
                    ? Optional.of(new RaftPosition(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2))))
                    : Optional.empty();
        }

        /**
         * Derives a lower bound from file names of the forms {@code <term>-<index>.snap} and {@code <number>-<first
         * index>.wal}.
         */
        static RaftPosition fromFileNames(String names) {
            long index = 0;
            Matcher matcher = FILE_NAME.matcher(names);
            while (matcher.find()) {
                index = Math.max(index, Long.parseUnsignedLong(matcher.group(1), 16));
            }
            return new RaftPosition(0, index);
        }

        /** Returns whether the position comes from the engine's log, in which case its term is known. */
        boolean isExact() {
            return term > 0;
        }

        /** Describes the position as a clause for use in a message. */
        String describe() {
            return isExact()
                    ? "its log ends at index " + index + " of term " + term
                    : index > 0 ? "its log reaches at least index " + index : "its log position is unknown";
        }
    }
}
