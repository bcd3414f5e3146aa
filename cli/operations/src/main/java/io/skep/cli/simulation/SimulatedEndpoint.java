package io.skep.cli.simulation;

import io.skep.drivers.SshKey;
import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines from a host's outputs which simulated machine they refer to. */
public final class SimulatedEndpoint {

    private record Keys(String hostKey, Optional<String> key, List<String> extraKeys) {}

    private static final SpecReader<Keys> KEYS = SpecReader.of(Keys.class);

    private SimulatedEndpoint() {}

    /** Returns whether the outputs refer to a simulated host. */
    public static boolean isSimulated(Entries outputs) {
        return KEYS.read(outputs).hostKey().startsWith(SimulatedDriver.HOST_KEY_PREFIX);
    }

    static int machineNumber(Address host, Entries outputs) throws RemoteException {
        if (!isSimulated(outputs)) {
            throw new RemoteException(host + " has no address yet", true);
        }
        return Integer.parseInt(KEYS.read(outputs).hostKey().substring(SimulatedDriver.HOST_KEY_PREFIX.length()));
    }

    /**
     * Checks the SSH key as a real login would. Fails unless a private key in the host's outputs matches an
     * authorized public key. A machine without authorized keys accepts any login.
     */
    static void authenticate(String name, Entries outputs, List<String> authorized) throws RemoteException {
        if (authorized.isEmpty()) {
            return;
        }
        Path key = KEYS.read(outputs)
                .key()
                .map(Path::of)
                .orElseThrow(() -> new RemoteException(name + ": permission denied: no SSH key was offered", false));
        try {
            for (Path offered : Stream.concat(
                            Stream.of(key),
                            KEYS.read(outputs).extraKeys().stream().map(Path::of))
                    .toList()) {
                if (SshKey.publicKeyOf(offered)
                        .filter(line -> authorized.stream().anyMatch(each -> each.startsWith(line)))
                        .isPresent()) {
                    return;
                }
            }
            throw new RemoteException(name + ": permission denied: SSH key " + key + " is not authorized", false);
        } catch (IOException e) {
            throw new RemoteException(name + ": cannot read SSH key " + key + ": " + e, false);
        }
    }

    static String hostName(Address host, Entries outputs) {
        return HostOutputs.of(outputs).name().orElse(host.name());
    }
}
