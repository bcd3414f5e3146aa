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
import io.skep.swarm.manager.ForcedCluster;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.ObservedNode;
import io.skep.swarm.node.membership.StaleAddress;
import io.skep.swarm.node.membership.UpdateManagerAddress;
import io.skep.swarm.node.model.NodeDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Handles a swarm's only manager after its host got a new address. Other nodes rejoin after such a move, but the only
 * manager has no manager to join through. The old address does no harm while the manager is alone, so skep updates the
 * address once workers are cut off or a node is about to join.
 */
public final class OnlyManagerAddress {

    private static final String MOVED = "moved";

    private static final String CUT_OFF = "workers_cut_off";

    private static final Set<String> ADDRESS_ATTRIBUTES = Set.of("advertise_addr", "listen_addr", "data_path_addr");

    private OnlyManagerAddress() {}

    /** Returns the observed values of the only manager, with what is wrong about its address. */
    static Entries observe(
            ReadContext context, RefreshTarget target, EngineReader manager, Membership membership, Entries values)
            throws RemoteException, InterruptedException {
        boolean lost = AdvertiseAddress.hasLostAddress(
                context, target.address().host(), membership, target.desired().orElse(target.spec()));
        if (!lost && !isStale(values)) {
            return values;
        }
        Set<String> stored = NodeOutputs.nodesById(context).keySet();
        List<Boolean> workersReady = manager.nodes().stream()
                .filter(entry -> !entry.isManager() && stored.contains(entry.id()))
                .map(NodeView::isReady)
                .toList();
        // A worker that is ready proves that the address works, for example through NAT.
        Entries result = lost && !workersReady.contains(true)
                ? values.with(MOVED, Values.bool(true))
                        .with(NodeDocument.STALE_ADDRESS, Values.text(membership.address()))
                : values;
        return isStale(result) && workersReady.contains(false) ? result.with(CUT_OFF, Values.bool(true)) : result;
    }

    /**
     * Revises the differences of a node. If the only manager has moved, its address attributes are updated in place. If
     * workers are cut off from it, an added difference makes the plan update its address.
     */
    static List<Difference> revise(List<Difference> differences, Entries observed) {
        ObservedNode node = ObservedNode.of(observed);
        List<Difference> revised = new ArrayList<>();
        differences.forEach(difference -> revised.add(
                node.moved() && ADDRESS_ATTRIBUTES.contains(difference.path()) ? difference.inPlace() : difference));
        if (node.workersCutOff()) {
            revised.add(new Difference(
                    NodeDocument.STALE_ADDRESS, observed.get(NodeDocument.STALE_ADDRESS), Value.NOTHING, false));
        }
        return revised;
    }

    /** Returns the step that an update of a node starts with, if it is the only manager and needs its new address. */
    static List<Step> updateSteps(Change.Update change, PlanContext context) {
        boolean needed = ObservedNode.of(change.before()).workersCutOff()
                || (isStale(change.before()) && context.isPending(change.address()))
                || change.differences().stream().map(Difference::path).anyMatch(ADDRESS_ATTRIBUTES::contains);
        return needed ? List.of(step(change.address(), change.address(), context)) : List.of();
    }

    /** Returns the step that precedes a join, if the node would otherwise be sent to the manager's previous address. */
    static List<Step> stepsBeforeJoin(Address node, PlanContext context) {
        return StaleAddress.planned(context)
                .filter(manager -> context.observed(manager) instanceof Observed.Present(Entries values, Entries _)
                        && (ObservedNode.of(values).moved()
                                || ObservedNode.of(values).workersCutOff()))
                .map(manager -> List.of(step(node, manager, context)))
                .orElse(List.of());
    }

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
