package io.skep.drivers.host;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/**
 * Waits until a restarted host accepts SSH connections, so that the next plan can reach it. The resources on a host
 * that was down could not be refreshed, so the current plan may have no other step that connects to the host.
 */
public record AwaitSsh(Address address, String name) implements Step.Harmless, Step.OnResource, Step.Interruptible {

    @Override
    public String title() {
        return "Wait for host " + name;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        context.connect(address);
        return Entries.NONE;
    }
}
