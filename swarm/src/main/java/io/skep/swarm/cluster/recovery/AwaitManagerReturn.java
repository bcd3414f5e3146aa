package io.skep.swarm.cluster.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.node.membership.UnlockNode;
import java.util.List;

/**
 * Waits until a manager whose engine was stopped is an active manager again, and unlocks it if necessary.
 *
 * @param address the address of the node
 */
public record AwaitManagerReturn(Address address) implements ClusterStep.OnHost {

    @Override
    public String title() {
        return "Wait for manager " + address.label() + " to return to the swarm";
    }

    /** The manager may come back locked. */
    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.UnlocksNode(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        return new UnlockNode(address).run(context);
    }
}
