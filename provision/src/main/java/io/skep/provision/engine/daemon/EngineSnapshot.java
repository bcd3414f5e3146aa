package io.skep.provision.engine.daemon;

import io.skep.plans.network.HostLinks;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.facts.HostFacts;
import java.util.ArrayList;
import java.util.List;

/**
 * What a step needs to know about an engine and its host, read in one round trip. Use it only until the host changes.
 *
 * @param name the host's name, for messages
 */
public record EngineSnapshot(ReadOnlyConnection reader, String name) {

    /** Reads the host, and also renews its cached {@link HostFacts}. */
    public static EngineSnapshot of(ReadOnlyConnection host, String name) throws RemoteException, InterruptedException {
        List<String> paths = new ArrayList<>(EngineFiles.READ_PATHS);
        paths.add(Rootless.MARKER_FILE);
        paths.add(OriginalSettings.RECORD);
        paths.addAll(EngineDowntime.READ_PATHS);
        ReadOnlyConnection reader = host.prefetch(
                List.of(EngineStatus.COMMAND, HostFacts.COMMAND, HostSetup.COMMAND, HostLinks.READ), paths);
        HostFacts.readThrough(host, reader);
        return new EngineSnapshot(reader, name);
    }

    public EngineStatus status() throws RemoteException, InterruptedException {
        return EngineStatus.read(reader);
    }

    public EngineFiles files() throws RemoteException, InterruptedException {
        return EngineFiles.read(reader, name);
    }

    public HostSetup setup() throws RemoteException, InterruptedException {
        return HostSetup.read(reader);
    }

    public HostLinks links() throws RemoteException, InterruptedException {
        return HostLinks.read(reader);
    }

    /** Returns whether the host is set up for a rootless engine. */
    public boolean isRootless() throws RemoteException, InterruptedException {
        return Rootless.readUser(reader).isPresent();
    }
}
