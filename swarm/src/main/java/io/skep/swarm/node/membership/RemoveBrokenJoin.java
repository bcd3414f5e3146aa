package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.NodeSpec;
import java.util.List;
import java.util.Set;

/**
 * Removes the orphaned node entries of an earlier join whose host disappeared before its node ID was stored. An entry
 * is orphaned if it has the host's name, is down, has no labels (skep sets them last), and belongs to no node in the
 * state. If a new leader does not know yet whether the node is down, the step waits. The step is planned only after an
 * interrupted join.
 */
public record RemoveBrokenJoin(Address address) implements ClusterStep.OnHost {

    @Override
    public String title() {
        return "Clean up after the interrupted join of " + address.label();
    }

    /**
     * Declares only the removal of an object. No membership ends, because the entries belong to hosts that are gone.
     */
    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.RemovesObject(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        String currentNodeId = context.observed(host()) instanceof Observed.Absent
                ? ""
                : Membership.of(HostEngines.reader(context, address)).nodeId();
        return Managers.execute(
                context, manager -> removeEntries(manager, findOrphans(manager, context, address, currentNodeId)));
    }

    @RequiresEffect(Effect.RemovesObject.class)
    private Entries removeEntries(EngineApi manager, List<NodeView> orphans)
            throws RemoteException, InterruptedException {
        if (!orphans.stream().allMatch(NodeView::isDown)) {
            throw new RemoteException(
                    "the managers do not know yet whether a previous node of " + address.label() + " is down",
                    /* retryable= */ true);
        }
        for (NodeView entry : orphans) {
            String id = entry.id();
            if (entry.isManager()) {
                // A Raft member must be demoted before it is removed. This one is down, so the quorum does not depend
                // on it.
                manager.setNodeRole(id, NodeSpec.WORKER);
            }
            manager.removeNode(id);
        }
        return Entries.NONE;
    }

    /**
     * Returns the entries that earlier joins of the node's host left behind, including those that may still turn out to
     * be ready.
     *
     * @param currentNodeId the host's current node ID; empty if the host is not a node
     */
    public static List<NodeView> findOrphans(
            EngineReader manager, ReadContext context, Address node, String currentNodeId)
            throws RemoteException, InterruptedException {
        String hostname = HostOutputs.of(context.outputs(node.host())).nameOr(node);
        Set<String> storedIds = NodeOutputs.nodesById(context).keySet();
        return manager.nodes().stream()
                .filter(entry -> entry.hostname().equals(hostname)
                        && !entry.isReady()
                        && entry.labels().isEmpty())
                .filter(entry -> !entry.id().equals(currentNodeId) && !storedIds.contains(entry.id()))
                .toList();
    }
}
