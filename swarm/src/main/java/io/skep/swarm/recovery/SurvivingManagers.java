package io.skep.swarm.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.LeaderlessSwarm;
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
 * @param reasons one line per manager that describes its log position
 */
public record SurvivingManagers(Address best, List<String> reasons) {
    public SurvivingManagers {
        reasons = List.copyOf(reasons);
    }

    private record Survivor(Address host, RaftPosition position) {}

    /** Compares the reachable managers. Fails if none of them can be read. */
    public static SurvivingManagers of(ReadContext window, LeaderlessSwarm headless) throws RemoteException, InterruptedException {
        List<Survivor> found = new ArrayList<>();
        for (Address host : headless.answering()) {
            found.add(new Survivor(host, position(window, host)));
        }
        return new SurvivingManagers(
                best(found).host(),
                found.stream()
                        .map(each -> ObjectNames.shown(each.host()) + ": "
                                + each.position().words())
                        .toList());
    }

    /** Selects the highest exact position, unless another manager's file names prove that its log is longer. */
    private static Survivor best(List<Survivor> found) {
        Optional<Survivor> told = furthest(found, true, RaftPosition.BY_TERM);
        Optional<Survivor> ofFiles = furthest(found, false, RaftPosition.BY_INDEX);
        return Stream.of(told, ofFiles)
                .flatMap(Optional::stream)
                .reduce((exact, atLeast) ->
                        RaftPosition.BY_INDEX.compare(atLeast.position(), exact.position()) > 0 ? atLeast : exact)
                .orElseThrow();
    }

    private static Optional<Survivor> furthest(
            List<Survivor> found, boolean exact, Comparator<RaftPosition> comparator) {
        return found.stream()
                .filter(each -> each.position().exact() == exact)
                .max(Comparator.comparing(Survivor::position, comparator)
                        .thenComparing(Comparator.comparing(Survivor::host).reversed()));
    }

    private static RaftPosition position(ReadContext window, Address host) throws RemoteException, InterruptedException {
        ReadOnlyConnection looking = window.look(host);
        Optional<RaftPosition> told =
                RaftPosition.told(looking.look(RaftCommands.position()).out());
        if (told.isPresent()) {
            return told.get();
        }
        CommandResult files = looking.look(RaftCommands.files(DataRoot.of(HostEngines.look(window, host))));
        return files.ok() ? RaftPosition.ofFiles(files.out()) : RaftPosition.UNKNOWN;
    }
}
