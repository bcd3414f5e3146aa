package io.skep.swarm.cluster.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeOutputs;
import java.util.List;

/**
 * The managers in the state that are locked. Each engine is asked for itself, so this needs no leader.
 *
 * @param nodes the addresses of their nodes
 * @param failures for each manager that could not be asked, the reason
 */
public record LockedManagers(List<Address> nodes, List<String> failures) {
    public static LockedManagers read(ReadContext context) throws InterruptedException {
        List<LockedManagers> parts = FanOut.map(NodeOutputs.storedManagers(context), node -> read(context, node));
        return new LockedManagers(
                parts.stream().flatMap(part -> part.nodes().stream()).toList(),
                parts.stream().flatMap(part -> part.failures().stream()).toList());
    }

    /** Returns what to do about managers that stay locked. Once the swarm has a leader, apply takes care of them. */
    public static List<NextStep> nextSteps(ReadContext context) throws InterruptedException {
        return Managers.find(context) instanceof Managers.SearchResult.Unavailable unavailable
                ? unavailable.nextSteps()
                : List.of(NextStep.skep("apply"));
    }

    private static LockedManagers read(ReadContext context, Address node) throws InterruptedException {
        try {
            boolean isLocked = Membership.of(HostEngines.reader(context, node)).isLocked();
            return new LockedManagers(isLocked ? List.of(node) : List.of(), List.of());
        } catch (RemoteException e) {
            return new LockedManagers(List.of(), List.of(String.valueOf(e.getMessage())));
        }
    }
}
