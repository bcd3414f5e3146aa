package io.skep.drivers.host;

import io.skep.drivers.HostKeyReplacement;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/**
 * Generates a host key on a host whose first key is exposed. This is a step of its own, so that the journal holds the
 * new key before {@link ActivateHostKey} makes the host present it.
 */
public record GenerateHostKey(Address address, String name) implements Step.Harmless {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Generate a new SSH host key on " + name;
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries outputs = context.outputs(address);
        if (HostKeyStage.of(outputs) == HostKeyStage.REPLACED) {
            return Entries.NONE;
        }
        return HostKeyStage.generated(new HostKeyReplacement(name, context.connect(address)).generate(), outputs);
    }
}
