package io.skep.drivers.host;

import io.skep.drivers.HostKeyReplacement;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/**
 * Switches a host's SSH server to the new host key that {@link GenerateHostKey} has generated. From then on, skep
 * trusts only the new key.
 *
 * <p>skep gives a new machine its first host key in the machine's user data, so that it can verify the first
 * connection. On most clouds, containers on the machine can read the user data, and with it the private key. So skep
 * replaces the first key before it installs an engine.
 */
public record ActivateHostKey(Address address, String name)
        implements Step.Harmless, Step.OnResource, Step.Interruptible {

    @Override
    public String title() {
        return "Switch " + name + " to its new SSH host key";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> key = HostKeyStage.nextKey(context.outputs(address));
        if (key.isEmpty()) {
            return Entries.NONE;
        }
        new HostKeyReplacement(name, context.connect(address)).activate(key.get());
        new LocalHostKeys(context.directory(), context.dataDirectory()).save(name, context.outputs(address), key.get());
        return HostKeyStage.replaced(Entries.NONE, key.get());
    }
}
