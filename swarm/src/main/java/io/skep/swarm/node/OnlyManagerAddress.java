package io.skep.swarm.node;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.ObservedNode;
import io.skep.swarm.node.membership.StaleAddress;
import io.skep.swarm.node.membership.UpdateManagerAddress;
import io.skep.swarm.node.model.ForcedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Decides when a swarm's only manager must advertise a new IP address. Any other node rejoins the swarm after its host
 * gets a new IP address, but the only manager has no manager to join through.
 *
 * <p>A refresh calls {@link #observe}, which records up to three findings. {@link ObservedNode} reads them back.
 *
 * <ul>
 *   <li><em>Moved:</em> the engine advertises an IP address that its host no longer has, and no worker is ready.
 *   <li><em>Stale:</em> the swarm knows the manager by a previous IP address. A moved manager is always stale. So is one
 *       whose engine has the right address while the Raft log keeps the old one, as after a restore on another host.
 *       {@link NodeDocument#STALE_ADDRESS} is the key of that address, and {@link ObservedNode#formerAddress} reads it.
 *   <li><em>Workers cut off:</em> the manager is stale, and at least one worker is not ready.
 * </ul>
 *
 * <p>The update restarts the manager's tasks, and an old address does no harm while no other node needs it. So a plan
 * adds {@link UpdateManagerAddress} only in the cases that {@link #updateSteps} and {@link #stepsBeforeJoin} list.
 *
 * <p>The type {@link Address} and the methods {@code target.address()} and {@code change.address()} mean a resource's
 * address, such as {@code node.alpha}. Every other address here is an IP address.
 */
public final class OnlyManagerAddress {

    private static final String MOVED = "moved";

    private static final String CUT_OFF = "workers_cut_off";

    private static final Set<String> ADDRESS_ATTRIBUTES = Set.of("advertise_addr", "listen_addr", "data_path_addr");

    private OnlyManagerAddress() {}

    /** Returns the only manager's observed values, plus the findings that the class comment lists. */
    static Entries observe(
            ReadContext context, RefreshTarget target, EngineReader manager, Membership membership, Entries values)
            throws RemoteException, InterruptedException {
        boolean hostLacksAddress = AdvertiseAddress.hasLostAddress(
                context, target.address().host(), membership, target.desired().orElse(target.spec()));
        if (!hostLacksAddress && !isStale(values)) {
            return values;
        }
        Set<String> stored = NodeOutputs.nodesById(context).keySet();
        List<Boolean> workersReady = manager.nodes().stream()
                .filter(entry -> !entry.isManager() && stored.contains(entry.id()))
                .map(NodeView::isReady)
                .toList();
        // A ready worker proves that the advertised address works although the host lacks it, for example through NAT.
        boolean moved = hostLacksAddress && !workersReady.contains(true);
        Entries result = moved
                ? values.with(MOVED, Values.bool(true))
                        .with(NodeDocument.STALE_ADDRESS, Values.text(membership.address()))
                : values;
        boolean workersCutOff = isStale(result) && workersReady.contains(false);
        return workersCutOff ? result.with(CUT_OFF, Values.bool(true)) : result;
    }

    /**
     * Revises the differences between a node and its spec. A changed address attribute normally replaces the node, but
     * a moved manager is updated in place. If workers are cut off, this adds a difference, so that the plan updates the
     * manager even if the topology is unchanged.
     */
    static List<Difference> revise(List<Difference> differences, Entries observed) {
        ObservedNode node = ObservedNode.of(observed);
        List<Difference> revised = new ArrayList<>();
        differences.forEach(difference -> revised.add(
                node.moved() && ADDRESS_ATTRIBUTES.contains(difference.path()) ? difference.inPlace() : difference));
        if (node.workersCutOff()) {
            revised.add(new Difference(
                    NodeDocument.STALE_ADDRESS,
                    observed.get(NodeDocument.STALE_ADDRESS),
                    Value.NOTHING,
                    /* forcesReplacement= */ false));
        }
        return revised;
    }

    /**
     * Returns the step that updates the manager's address as part of its own node's update. That happens in three cases:
     *
     * <ul>
     *   <li>Workers are cut off.
     *   <li>The manager is stale, and an earlier apply left a change of this node unfinished ("pending"). That apply may
     *       have been interrupted halfway through the update of the address.
     *   <li>The topology changes one of the manager's address attributes.
     * </ul>
     */
    static List<Step> updateSteps(Change.Update change, PlanContext context) {
        boolean needed = ObservedNode.of(change.before()).workersCutOff()
                || (isStale(change.before()) && context.isPending(change.address()))
                || change.differences().stream().map(Difference::path).anyMatch(ADDRESS_ATTRIBUTES::contains);
        return needed ? List.of(step(change.address(), change.address(), context)) : List.of();
    }

    /**
     * Returns the step that updates the manager's address before another node joins, if the manager has moved or its
     * workers are cut off. A manager that is merely stale gets no step here, because the join's own steps redirect the
     * new node and then correct the Raft log.
     */
    static List<Step> stepsBeforeJoin(Address node, PlanContext context) {
        return StaleAddress.planned(context)
                .filter(manager -> context.observed(manager) instanceof Observed.Present(Entries values, Entries _)
                        && (ObservedNode.of(values).moved()
                                || ObservedNode.of(values).workersCutOff()))
                .map(manager -> List.of(step(node, manager, context)))
                .orElse(List.of());
    }

    /** Creates the step, as part of the change of {@code node}: the manager itself, or a node that is about to join. */
    private static Step step(Address node, Address manager, PlanContext context) {
        return new UpdateManagerAddress(
                node,
                manager,
                ForcedCluster.immutableSettings(context.spec(Cluster.ADDRESS).orElse(Entries.NONE)),
                NodeAddresses.addressAttributes(context.spec(manager).orElse(Entries.NONE)));
    }

    private static boolean isStale(Entries values) {
        return ObservedNode.of(values).formerAddress().isPresent();
    }
}
