package io.skep.drivers.vm;

import io.skep.drivers.CloudInit;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** What the drivers of local virtual machines do in the same way, whatever the hypervisor. */
public final class LocalVms {
    private static final int FIRST_PORT = 22000;
    private static final int PORT_COUNT = 8000;

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(90);

    /** The public keys that a seed installs. */
    public record SeedKeys(String hostKey, String authorizedKey) {}

    private LocalVms() {}

    /** Writes a new seed, with which a machine that is off configures itself again and keeps the data on its disk. */
    public static SeedKeys writeSeed(
            Path file, HostTag tag, LoginKey key, NoCloudSeed.NetworkConfig network, Optional<String> extraConfig) {
        String authorizedKey = key.ensure();
        SshKey hostKey = SshKey.generate(tag.name());
        String userData =
                NoCloudSeed.userData(new CloudInit(tag.name(), VmSettings.USER, hostKey, authorizedKey), extraConfig);
        AtomicFile.write(file, new NoCloudSeed(UUID.randomUUID().toString(), tag.name(), userData, network).image());
        return new SeedKeys(hostKey.publicLine(), authorizedKey);
    }

    /** Returns the endpoint behind a forwarded port. */
    public static Endpoint endpoint(int port, LoginKey key, String hostKey) {
        return new Endpoint(
                "127.0.0.1",
                port,
                VmSettings.USER,
                Optional.of(key.file().toAbsolutePath()),
                new HostTrust.PublicKey(hostKey));
    }

    /** Returns whether a machine whose power button was pressed shut down in time. If not, tells the user that the caller forces it off. */
    public static boolean awaitShutdown(Site site, String host, RetryPolicy.Probe<Boolean, RemoteException> isOff)
            throws RemoteException, InterruptedException {
        site.progress("Shutting down host " + host);
        boolean off = RetryPolicy.ofTimeout(TimeLimits.scale(SHUTDOWN_TIMEOUT), Duration.ofSeconds(1))
                .await(isOff);
        if (!off) {
            site.progress(
                    "Host " + host + " did not shut down " + TimeLimits.within(SHUTDOWN_TIMEOUT) + ". Forcing it off");
        }
        return off;
    }

    /**
     * Returns a port to forward, below the ephemeral ports, that is neither in use nor assigned. The host's tag determines where the search starts.
     */
    public static int choosePort(Collection<Integer> taken, HostTag tag) {
        int start = Math.floorMod(tag.hashCode(), PORT_COUNT);
        for (int offset = 0; offset < PORT_COUNT; offset++) {
            int port = FIRST_PORT + (start + offset) % PORT_COUNT;
            if (!taken.contains(port) && isFree(port)) {
                return port;
            }
        }
        throw new UserError(
                "No port between " + FIRST_PORT + " and " + (FIRST_PORT + PORT_COUNT) + " is free on this machine.");
    }

    /** Returns whether nothing on this machine listens on a port. */
    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** A host's tag, as the metadata of a local machine holds it. */
    public record StoredTag(String topology, String lineage, String address, String name) {
        private static final SpecReader<StoredTag> READER = SpecReader.of(StoredTag.class);

        public static Entries encode(HostTag tag) {
            return Values.textEntries(Map.of(
                    "topology", tag.owner().topology(),
                    "lineage", tag.owner().lineage(),
                    "address", tag.address().toString(),
                    "name", tag.name()));
        }

        /** Returns empty if skep did not create the machine. */
        public static Optional<HostTag> decode(Entries metadata) {
            return Optional.of(READER.read(metadata))
                    .filter(tag -> !tag.name.isEmpty())
                    .map(tag -> new HostTag(
                            new Ownership(tag.topology, tag.lineage), Address.parse(tag.address), tag.name));
        }
    }
}
