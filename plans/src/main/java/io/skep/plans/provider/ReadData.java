package io.skep.plans.provider;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.ProviderWarnings;

/** Reads a data source that had to wait for other changes. {@code provider} is the spec of its provider configuration. */
record ReadData(Address address, Entries spec, Entries provider) implements Step.Harmless {
    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Read " + address;
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        ProviderSession session =
                ProviderSession.open(context, ProviderSpec.providerOf(spec), context.resolve(provider), address);
        return session.readData(
                context.resolveDeferred(spec),
                ProviderSession.config(session.type(), context.resolve(spec)),
                Entries.NONE,
                warning -> context.warnNow(ProviderWarnings.PROVIDER_WARNING, warning));
    }
}
