package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/** Erases an {@link OldCopy}. */
public record EraseOldCopy(Address host, String copy) implements Step {

    @Override
    public Address address() {
        return host;
    }

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return "Erase " + copy + " on " + host.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.ErasesOldCopy(host, copy));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        VolumeCopy.on(context, host, copy).eraseOldCopy(context, copy);
        return Entries.NONE;
    }
}
