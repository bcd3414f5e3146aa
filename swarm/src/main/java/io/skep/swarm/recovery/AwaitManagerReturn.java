package io.skep.swarm.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.node.membership.UnlockNode;

/**
 * Waits until a manager whose engine was stopped is an active manager again, and unlocks it if necessary.
 *
 * @param address the address of the node
 */
public record AwaitManagerReturn(Address address) implements ClusterStep.OnHost, Step.Harmless {

    @Override
    public String title() {
        return "Wait for manager " + address.label() + " to return to the swarm";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        return new UnlockNode(address).run(context);
    }
}
