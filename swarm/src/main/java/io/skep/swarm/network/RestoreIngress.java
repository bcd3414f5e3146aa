package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.manager.Managers;
import java.util.List;

/** Recreates the default ingress network after a custom ingress network has been removed. */
public record RestoreIngress(Address address) implements ObjectStep {

    @Override
    public String title() {
        return "Restore the default ingress network";
    }

    /** The removal of the custom network is complete only with this step, so it is ordered like that removal. */
    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.RemovesObject(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        return Managers.execute(context, manager -> {
            if (SwarmNetwork.ingress(manager).isEmpty()) {
                DefaultIngress.create(manager, OverlayMtu.forNewNetwork(context));
            }
            return Entries.NONE;
        });
    }
}
