package io.skep.provision.engine.step;

import io.skep.provision.engine.spec.EngineSpec;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.spec.EngineVersion;
import java.util.Optional;

/**
 * Guards against a downgrade that would hide an engine's images and containers. An engine first installed with version
 * 29 or later keeps them in containerd's image store. An older engine uses that store only if it is configured to.
 * Otherwise it starts empty, although nothing is deleted.
 *
 * @param status the engine's status before the installation; an engine that does not respond cannot be checked
 * @param spec the engine's resolved spec
 */
record ImageStoreCheck(EngineHost host, EngineStatus status, EngineSpec spec) {

    private static final int FIRST_CONTAINERD_VERSION = 29;
    private static final String FEATURES = "features";
    private static final String SNAPSHOTTER_FEATURE = "containerd-snapshotter";

    /**
     * Fails if the next version would start without the existing images and containers, unless a store was chosen
     * explicitly.
     */
    void checkDataPreserved(Optional<String> nextVersion) throws RemoteException, InterruptedException {
        Optional<EngineStatus.Running> engineWithData = status.daemon()
                .filter(running -> running.usesContainerdStore() && running.containers() + running.images() > 0)
                .filter(running -> !EngineVersion.isBefore(FIRST_CONTAINERD_VERSION, running.version()));
        Optional<String> olderVersion =
                nextVersion.filter(version -> EngineVersion.isBefore(FIRST_CONTAINERD_VERSION, version));
        if (engineWithData.isEmpty() || olderVersion.isEmpty() || isStoreConfigured()) {
            return;
        }
        EngineStatus.Running running = engineWithData.get();
        throw new UserError(host.name() + ": Docker Engine " + running.version() + " keeps " + running.containers()
                + " containers and " + running.images() + " images in containerd's image store, and "
                + olderVersion.get()
                + " would start without them. Set options = { features = { containerd-snapshotter = true } }"
                + " to keep using that store, or set the feature to false to use the classic store");
    }

    private boolean isStoreConfigured() throws RemoteException, InterruptedException {
        return spec.knownOptions().features().containerdSnapshotter().isPresent()
                || host.readFiles()
                        .daemonJson()
                        .path(FEATURES)
                        .path(SNAPSHOTTER_FEATURE)
                        .asBoolean(false);
    }
}
