package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.ObservedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A manager that advertises an address it no longer has. When a manager is restored on another host, its Raft log keeps
 * the previous address, regardless of the configured advertise address (moby/moby#48066). The address changes only when
 * the node is demoted and promoted again.
 *
 * @param node the manager
 * @param advertised the IP address in the Raft log
 * @param port the port in the Raft log
 * @param current the address that the manager should advertise
 */
public record StaleAddress(Address node, String advertised, String port, String current) {

    /**
     * Returns the Raft address in a node entry if it differs from the address that the node's engine reports, or empty
     * if they match.
     */
    public static Optional<String> detect(NodeView entry, Membership membership) {
        String advertised = entry.raftIp();
        boolean comparable = !advertised.isEmpty()
                && membership.isActive()
                && !membership.address().isEmpty();
        return comparable && !advertised.equals(membership.address()) ? Optional.of(advertised) : Optional.empty();
    }

    /** Returns the stale addresses of all managers in the state that respond. */
    static List<StaleAddress> findAll(ApplyContext context) throws RemoteException, InterruptedException {
        List<StaleAddress> found = new ArrayList<>();
        for (NodeView entry : Managers.execute(context, EngineApi::managerNodes)) {
            Optional<Address> node = NodeOutputs.answeringNodeWithId(context, entry.id());
            if (node.isPresent() && !entry.raftIp().equals(entry.address())) {
                Membership membership = Membership.of(HostEngines.reader(context, node.get()));
                detect(entry, membership)
                        .ifPresent(advertised -> found.add(new StaleAddress(
                                node.get(), advertised, port(entry.raftAddress()), membership.address())));
            }
        }
        return found;
    }

    private static String port(String address) {
        return address.substring(address.lastIndexOf(':') + 1);
    }

    /** Returns the manager that had a stale address when the plan was made, or empty if there was none. */
    public static Optional<Address> planned(PlanContext context) {
        return Cluster.principalManager(context)
                .map(Address::node)
                .filter(node -> context.observed(node) instanceof Observed.Present present
                        && ObservedNode.of(present.values()).formerAddress().isPresent());
    }
}
