package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.node.membership.LeaveSwarm;
import io.skep.swarm.service.supply.DisplacedImages;
import io.skep.swarm.service.task.GracePeriods;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Drains a node that is about to be removed or replaced, and waits until no task runs on it. A node that is down counts
 * as having no tasks, and the swarm's last node is not drained.
 */
public record DrainNode(Address address) implements ClusterStep, Step.Interruptible {

    private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(5);

    @Override
    public String title() {
        return "Drain " + address.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        boolean rejoins = context.change(address) instanceof Change.Replace;
        return List.of(new Effect.DrainsNode(address, rejoins ? DrainPurpose.REPLACE : DrainPurpose.REMOVE));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> id = NodeDocument.storedId(context, address);
        if (id.isEmpty() || Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        if (!context.isBeingRemoved(Cluster.ADDRESS)) {
            DisplacedImages.bring(context, address, id.get(), /* force= */ false);
        }
        boolean drained = Managers.execute(context, manager -> drain(manager, id.get()));
        if (drained) {
            GracePeriods.awaitDrain(context, address, id.get());
            context.poll(
                    DRAIN_TIMEOUT,
                    address.label() + ": the node's tasks did not stop",
                    () -> Managers.executeOnce(context, manager -> activeTasks(manager, id.get())),
                    List::isEmpty,
                    SwarmTask::describe);
        } else if (Managers.execute(context, manager -> LeaveSwarm.unmanagedServices(context, manager))
                .isEmpty()) {
            // Leaving kills the last node's tasks, so the slow ones stop first. If the swarm has services that skep
            // does not
            // manage, the node will refuse to leave, and nothing may stop.
            GracePeriods.stopSlowTasks(context, address, id.get());
        }
        return Entries.NONE;
    }

    /** Sets the node's availability to drain. Returns false, and changes nothing, if it is gone or is the last node. */
    private static boolean drain(EngineApi manager, String id) throws RemoteException, InterruptedException {
        Optional<NodeView> entry = manager.findNode(id);
        // Only a manager can be the last node. Checking the role first avoids listing all nodes for each of thousands
        // of workers.
        if (entry.isEmpty() || (entry.get().isManager() && manager.nodes().size() == 1)) {
            return false;
        }
        manager.updateNode(id, current -> current.put("Availability", "drain"));
        return true;
    }

    private static List<SwarmTask> activeTasks(EngineApi manager, String id)
            throws RemoteException, InterruptedException {
        Optional<NodeView> entry = manager.findNode(id);
        if (entry.isEmpty() || entry.get().isDown()) {
            return List.of();
        }
        return SwarmTask.onNode(manager, id).stream()
                .filter(task -> !task.hasEnded() && !Set.of("new", "pending").contains(task.state()))
                .toList();
    }
}
