package io.skep.drivers.host;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/**
 * Waits until a host that was started again takes connections. Nothing else in a plan may do so, as what stands on the host was not looked at
 * while it was down; the next plan should find it.
 */
public record AwaitSsh(Address address, String name) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Wait for host " + name;
    }

    @Override
    public boolean interruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        world.connect(address);
        return Entries.NONE;
    }
}
