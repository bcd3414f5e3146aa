package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.ObjectStep;
import java.util.List;

/**
 * Removes the current network of a resource, even if its name has a suffix. Deposed networks are removed by their own
 * steps.
 */
public record RemoveNetwork(Address address) implements ObjectStep, Step.Removal {

    @Override
    public String title() {
        return "Remove network " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        List<String> deposedIds = ObjectOutputs.deposedIds(context, address);
        return NetworkRemover.remove(context, address, id -> !deposedIds.contains(id), /* detached= */ false);
    }
}
