package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import java.util.Optional;

/** Removes the deposed networks of a resource. Its current network, if one was created, is kept. */
public record RemoveDeposedNetwork(Address address) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Remove network " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> currentId = Values.textOf(context.outputs(address), NetworkType.ID);
        return currentId.isPresent()
                ? NetworkRemover.removeAfterDetach(context, address, id -> !id.equals(currentId.get()))
                : NetworkRemover.remove(context, address, Networks.deposedIds(context, address)::contains);
    }

    /** Returns the ID of the resource's current network. */
    static String currentId(ApplyContext context, Address address) throws RemoteException {
        return Values.textOf(context.outputs(address), NetworkType.ID)
                .orElseThrow(() -> new RemoteException(
                        "Cannot determine which network of " + address + " to keep, because the state has no ID for it",
                        false));
    }
}
