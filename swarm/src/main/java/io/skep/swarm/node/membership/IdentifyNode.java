package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeDocument;
import java.util.List;

/**
 * Reads the node ID of a host that became a node without joining, because its Raft log was restored from a backup.
 *
 * @param address the address of the node, whose host is a manager that has a leader
 */
public record IdentifyNode(Address address) implements ClusterStep.OnHost {

    @Override
    public String title() {
        return "Read the current node ID of " + address.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.JoinsSwarm(address, /* manager= */ true));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, address);
        Membership membership = Membership.of(engine);
        if (membership.isLocked() && NodeDocument.storedId(context, address).isPresent()) {
            // A locked engine cannot report its node ID, but the ID is already in the state.
            return Entries.NONE;
        }
        return NodeDocument.outputs(engine.node(membership.nodeId()));
    }
}
