package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.drain.TaskEvacuation.DrainReason;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.Quorum;
import java.util.List;
import java.util.Optional;

/**
 * Drains a node whose engine is about to be changed, and waits until its tasks run elsewhere. A manager is drained only
 * if the other managers have a quorum without it. Services that may surge start their extra tasks before the node's
 * tasks are stopped. If no other node can run the extra tasks, the step fails without draining.
 *
 * @param surge which services may start extra tasks, as defined by {@link io.skep.swarm.cluster.UpgradePolicy}
 */
public record DrainForUpgrade(Address address, String surge) implements ClusterStep {

    @Override
    public String title() {
        return "Drain " + address.label() + " before its engine restarts";
    }

    @Override
    public boolean isDisruptive() {
        return true;
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> id = NodeDocument.storedId(context, address);
        if (id.isEmpty() || Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        Optional<NodeView> entry = Managers.execute(context, manager -> manager.findNode(id.get()));
        if (entry.isEmpty()) {
            return Entries.NONE;
        }
        List<NodeView> nodes = Managers.execute(context, EngineApi::nodes);
        // Pulls can take minutes, so they come before the checks that must still hold when the drain begins.
        ImagePrefetch.beforeDraining(context, id.get(), nodes);
        if (entry.get().isManager()) {
            Quorum.awaitQuorumWithout(context, address.label(), id.get());
        }
        if (nodes.size() == 1) {
            context.progress(address.label() + " is the only node, so its tasks stop while its engine is changed");
            return Entries.NONE;
        }
        List<String> losses = TaskEvacuation.losses(context, id.get());
        if (!losses.isEmpty()) {
            throw new RemoteException(
                    address.label() + " was not drained: " + String.join("; ", losses) + ". "
                            + TaskEvacuation.LOSS_ADVICE,
                    false);
        }
        new TaskEvacuation(address, surge, DrainReason.ENGINE)
                .evacuate(context, id.get(), PreDrainSnapshot.required(context, address))
                .forEach(service -> context.progress("warning: service " + service.describe() + " until "
                        + address.label() + " is back, because no other node can run its tasks"));
        if (entry.get().isManager()) {
            // Check again, because another manager may have become unreachable during the drain.
            Quorum.awaitQuorumWithout(context, address.label(), id.get());
        }
        return Entries.NONE;
    }
}
