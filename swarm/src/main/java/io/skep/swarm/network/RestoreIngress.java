package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;

/** Recreates the default ingress network after a custom ingress network has been removed. */
public record RestoreIngress(Address address) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Restore the default ingress network";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        if (Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        return Managers.act(world, manager -> {
            if (NetworkDocument.ingress(manager).isEmpty()) {
                manager.post(ApiPath.to("/networks/create"), Ingress.usual());
            }
            return Entries.NONE;
        });
    }
}
