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
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.find(context) instanceof Managers.SearchResult.NoSwarm) {
            return Entries.NONE;
        }
        return Managers.execute(context, manager -> {
            if (NetworkDocument.findIngress(manager).isEmpty()) {
                manager.post(ApiPath.to("/networks/create"), Ingress.defaultRequest());
            }
            return Entries.NONE;
        });
    }
}
