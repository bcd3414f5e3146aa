package io.skep.plans.provider;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.LossKind;
import io.skep.plans.effect.ProvidedMachine;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.warning.ProviderWarnings;
import java.util.List;
import java.util.Optional;

/** Destroys the object that the state holds for a resource. */
record DestroyObject(Address address) implements Step {
    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Destroy " + address;
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        Effect loss = new Effect.ErasesData(address, LossKind.PROVIDER_RESOURCE);
        ProvidedMachine machine = context.providedMachines().get(address);
        // If the resource itself is neither deleted nor replaced, this step destroys an old instance that an earlier
        // apply deposed. That instance is not the host's current VM.
        boolean isCurrent = context.change(address).destroys();
        return machine != null && isCurrent ? List.of(loss, new Effect.DeletesMachine(machine.host())) : List.of(loss);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        return runDeposed(context, address);
    }

    @Override
    @RequiresEffect(Effect.ErasesData.class)
    public Entries runDeposed(ApplyContext context, Address storedAs) throws RemoteException, InterruptedException {
        Entries outputs = context.outputs(storedAs);
        Optional<ProviderObject> stored = ProviderObject.in(outputs);
        if (stored.isPresent()) {
            Address provider = stored.get().provider();
            ProviderSession session = ProviderSession.open(
                    context,
                    provider,
                    context.resolve(ProviderSession.refreshed(context, provider)),
                    stored.get().typedAddress(address));
            ProviderObject prior = session.upgrade(stored.get());
            Reply result = session.client()
                    .apply(context, session.type(), prior.value(), session.planDestroy(prior), Value.NOTHING)
                    .orThrow();
            result.warnings().forEach(warning -> context.warnNow(ProviderWarnings.PROVIDER_WARNING, warning));
            if (!(result.value() instanceof Nothing)) {
                throw new RemoteException(
                        session.writer()
                                + " reported success but still returned the object, which is a bug in the provider",
                        /* retryable= */ false);
            }
        }
        return ProviderObject.removing(outputs);
    }
}
