package io.skep.drivers.host;

import io.skep.drivers.HostKeyReplacement;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/**
 * Generates a new SSH host key on a host, to replace the first key. The first key came in the machine's user data,
 * which containers may be able to read.
 *
 * <p>{@link ActivateHostKey} then switches the SSH server to the new key. That is a separate step, so that the journal
 * already has the new public key if skep is killed during the switch.
 */
public record GenerateHostKey(Address address, String name)
        implements Step.Harmless, Step.OnResource, Step.Interruptible {

    @Override
    public String title() {
        return "Generate a new SSH host key on " + name;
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
