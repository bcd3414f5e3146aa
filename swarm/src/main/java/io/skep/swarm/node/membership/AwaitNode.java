package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import java.util.List;

/**
 * Waits until both a restarted host and the managers report that the node is back in the swarm. Unlocks the node if it
 * is locked.
 */
public record AwaitNode(Address address) implements ClusterStep.OnHost, Step.Interruptible {

    @Override
    public String title() {
        return "Wait until " + address.label() + " is back in the swarm";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.ReturnsNode(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        return new UnlockNode(address).run(context);
    }
}
