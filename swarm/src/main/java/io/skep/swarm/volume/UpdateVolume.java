package io.skep.swarm.volume;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectStep;
import io.skep.swarm.manager.Managers;

/** Updates the availability of a cluster volume, which is its only mutable setting. */
public record UpdateVolume(Address address, Entries spec) implements ObjectStep {

    @Override
    public String title() {
        return "Update volume " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String name = dockerName();
        String availability = VolumeSpec.of(context.resolve(spec)).availability();
        if (!Managers.execute(context, manager -> SwarmVolume.setAvailability(manager, name, availability))) {
            throw new RemoteException("Volume " + name + " no longer exists", false);
        }
        return context.outputs(address);
    }
}
