package io.skep.swarm.node.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeOutputs;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects a host with a stale swarm membership: while the host was unreachable, its swarm was dissolved or removed the
 * host, but the host still considers itself a member. The membership is no longer in the state. Such a host can safely
 * be forced to leave.
 */
public final class StaleMember {
    private StaleMember() {}

    /**
     * Returns whether the membership is provably stale. It is stale if every other manager that the host knows of
     * belongs to this topology and has left the old swarm: it is in no swarm, is in this state's swarm, or no longer
     * exists. Call this only for a host that the current managers do not list as a node.
     *
     * @param clusterId the ID of this state's swarm; empty if there is none
     */
    public static boolean isStale(ReadContext context, Membership membership, Optional<String> clusterId)
            throws InterruptedException {
        List<String> otherManagers = membership.managers().stream()
                // The host may still list itself from when it was a manager.
                .filter(address -> !address.equals(membership.address()))
                .toList();
        if (membership.isManager() || otherManagers.isEmpty()) {
            return false;
        }
        for (String address : otherManagers) {
            Optional<Address> host = findHost(context, address);
            if (host.isEmpty() || !hasLeftPreviousSwarm(context, host.get(), clusterId)) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasLeftPreviousSwarm(ReadContext context, Address host, Optional<String> clusterId)
            throws InterruptedException {
        if (context.observed(host) instanceof Observed.Absent) {
            return true;
        }
        try {
            Membership membership = Membership.of(HostEngines.reader(context, host));
            return membership.isInactive() || isInSwarm(context, membership, clusterId);
        } catch (RemoteException e) {
            return false;
        }
    }

    /**
     * Returns whether a host is in this state's swarm: it is one of its managers, or the managers list it as a node,
     * for example after a demotion.
     */
    private static boolean isInSwarm(ReadContext context, Membership membership, Optional<String> clusterId)
            throws RemoteException, InterruptedException {
        if (membership.isManager()) {
            return clusterId.filter(membership.clusterId()::equals).isPresent();
        }
        return clusterId.isPresent()
                && !membership.nodeId().isEmpty()
                && Managers.find(context) instanceof Managers.SearchResult.Reached reached
                && reached.engine().findNode(membership.nodeId()).isPresent();
    }

    private static Optional<Address> findHost(ReadContext context, String address) {
        for (Address host : context.outputs(Kinds.HOST).keySet()) {
            HostOutputs outputs = HostOutputs.of(context.outputs(host));
            if (Stream.of(
                            outputs.address(),
                            outputs.privateAddress(),
                            NodeOutputs.stored(context, host.node()).address())
                    .anyMatch(known -> known.orElse("").equals(address))) {
                return Optional.of(host);
            }
        }
        return Optional.empty();
    }
}
