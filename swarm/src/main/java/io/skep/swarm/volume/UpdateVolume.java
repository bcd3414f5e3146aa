package io.skep.swarm.volume;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.Managers;

/** Updates the availability of a cluster volume, which is its only mutable setting. */
public record UpdateVolume(Address address, Entries spec) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Update volume " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String name = ObjectNames.dockerName(address);
        String availability =
                Values.textOf(context.resolve(spec), "availability").orElse("active");
        if (!Managers.execute(context, manager -> Availability.set(manager, name, availability))) {
            throw new RemoteException("Volume " + name + " no longer exists", false);
        }
        return context.outputs(address);
    }
}
