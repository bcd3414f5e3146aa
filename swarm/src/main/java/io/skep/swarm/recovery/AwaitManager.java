package io.skep.swarm.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.node.membership.UnlockNode;

/**
 * Waits until a manager whose engine was stopped is one of them again, unlocked where it needs that.
 *
 * @param address of the node
 */
public record AwaitManager(Address address) implements Step {

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Wait until " + ObjectNames.shown(address) + " is one of the managers again";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        return new UnlockNode(address).run(world);
    }
}
