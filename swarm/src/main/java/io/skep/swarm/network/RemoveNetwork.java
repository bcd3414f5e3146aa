package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import java.util.Set;

/**
 * Removes the current network of a resource, even if its name has a suffix. Deposed networks are removed by their own
 * steps.
 */
public record RemoveNetwork(Address address) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Remove network " + ObjectNames.docker(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Set<String> formers = Networks.formers(world, address);
        return NetworkRemover.of(world, address, id -> !formers.contains(id));
    }
}
