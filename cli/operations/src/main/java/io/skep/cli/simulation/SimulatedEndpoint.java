package io.skep.cli.simulation;

import io.skep.drivers.SshKey;
import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Path;

/** Determines from a host's outputs which simulated machine they refer to. */
public final class SimulatedEndpoint {

    private SimulatedEndpoint() {}

    /** Returns whether the outputs refer to a simulated host. */
    public static boolean isSimulated(Entries outputs) {
        return Values.textOf(outputs, "host_key")
                .filter(key -> key.startsWith(SimulatedDriver.HOST_KEY_PREFIX))
                .isPresent();
    }

    static int machineNumber(Address host, Entries outputs) throws RemoteException {
        return Values.textOf(outputs, "host_key")
                .filter(key -> key.startsWith(SimulatedDriver.HOST_KEY_PREFIX))
                .map(key -> Integer.parseInt(key.substring(SimulatedDriver.HOST_KEY_PREFIX.length())))
                .orElseThrow(() -> new RemoteException(host + " has no address yet", true));
    }

    /**
     * Checks the SSH key as a real login would. Fails unless the private key in the host's outputs matches the
     * authorized public key. An empty authorized key accepts any login.
     */
    static void authenticate(String name, Entries outputs, String authorizedKey) throws RemoteException {
        if (authorizedKey.isEmpty()) {
            return;
        }
        Path key = Values.textOf(outputs, "key")
                .map(Path::of)
                .orElseThrow(() -> new RemoteException(name + ": permission denied: no SSH key was offered", false));
        try {
            if (SshKey.publicKeyOf(key).filter(authorizedKey::startsWith).isEmpty()) {
                throw new RemoteException(name + ": permission denied: SSH key " + key + " is not authorized", false);
            }
        } catch (IOException e) {
            throw new RemoteException(name + ": cannot read SSH key " + key + ": " + e, false);
        }
    }

    static String hostName(Address host, Entries outputs) {
        return HostOutputs.of(outputs).name().orElse(host.name());
    }
}
