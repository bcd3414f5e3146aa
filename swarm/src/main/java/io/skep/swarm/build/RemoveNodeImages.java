package io.skep.swarm.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.HostEngines;

/** Removes the topology's built images from a host that no longer runs any of them. */
record RemoveNodeImages(Address address) implements Step {
    @Override
    public Address target() {
        return address.host();
    }

    @Override
    public String title() {
        return "Remove images from " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        new ImagePruner(context, HostEngines.api(context, address)).removeAll(ImageSpec.namespace(context.ownership()));
        return Entries.NONE;
    }
}
