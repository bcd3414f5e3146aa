package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Removes a node's entry by its stored ID, so that no orphaned entry remains. The node has already been demoted and
 * drained and has left (or is gone), so it is safe to force the removal instead of waiting for its heartbeat to time
 * out. The managers still refuse to remove a Raft member.
 */
public record RemoveNode(Address address) implements ClusterStep {

    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(90);

    @Override
    public String title() {
        return "Remove node " + address.label() + " from the swarm";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.EndsMembership(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> id = NodeDocument.storedId(context, address);
        if (id.isPresent() && !Managers.hasNoSwarm(context)) {
            context.retry(
                    REMOVAL_TIMEOUT,
                    address.label() + ": the managers did not remove the node",
                    () -> Managers.executeOnce(context, manager -> removeEntry(manager, id.get())));
        }
        return Entries.NONE;
    }

    private static boolean removeEntry(EngineApi manager, String id) throws RemoteException, InterruptedException {
        if (manager.findNode(id).isPresent()) {
            manager.removeNode(id);
        }
        return true;
    }
}
