package io.skep.swarm.secret;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.ObjectStep;
import java.util.Optional;

/** Removes the deposed secrets or configs of an address and keeps the object that replaced them. */
public record RemoveDeposedContent(Address address) implements ObjectStep, Step.Interruptible, Step.Removal {

    @Override
    public String title() {
        return "Remove " + address.kind() + " " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> currentId = ObjectOutputs.storedId(context, address);
        if (currentId.isEmpty()) {
            throw new RemoteException(
                    "Cannot determine which " + address.kind() + " of " + address + " to keep", /* retryable= */ false);
        }
        return RemoveContent.removeVersions(context, address, currentId);
    }
}
