package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.Quorum;

/**
 * Lets a manager's host be turned off only where the others are a majority without it: another may have gone away since that was asked for.
 * Changes nothing.
 */
public record CheckQuorum(Address address) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "See that the other managers are a majority without " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Quorum.spared(world, address.label(), NodeDocument.requiredId(world, address));
        return Entries.NONE;
    }
}
