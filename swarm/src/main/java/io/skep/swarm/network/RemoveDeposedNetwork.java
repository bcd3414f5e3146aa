package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.ObjectStep;
import java.util.Optional;

/** Removes the deposed networks of a resource. Its current network, if one was created, is kept. */
public record RemoveDeposedNetwork(Address address) implements ObjectStep, Step.Removal {

    @Override
    public String title() {
        return "Remove network " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> currentId = ObjectOutputs.storedId(context, address);
        return currentId.isPresent()
                ? NetworkRemover.remove(context, address, id -> !id.equals(currentId.get()), /* detached= */ true)
                : NetworkRemover.remove(
                        context, address, ObjectOutputs.deposedIds(context, address)::contains, /* detached= */ false);
    }
}
