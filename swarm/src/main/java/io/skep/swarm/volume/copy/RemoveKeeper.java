package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/**
 * Removes a volume's keeper: the idle container that mounts the volume, so that {@code docker volume prune} leaves it
 * alone. The data stays.
 */
public record RemoveKeeper(Address address, Address host, String name) implements Step.Harmless, Step.OnResource {

    @Override
    public String title() {
        return "Remove the keeper of volume " + name + " on " + host.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        VolumeCopy.on(context, host, name).run(context, "release");
        return Entries.NONE;
    }
}
