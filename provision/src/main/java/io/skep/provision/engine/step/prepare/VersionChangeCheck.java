package io.skep.provision.engine.step.prepare;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.spec.DaemonKeys;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.VersionNote.Topic;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Guards against a change of version after which the engine would not start, or would hide its images and containers.
 * An engine first installed with version 29 or later keeps them in containerd's image store. An older engine uses that
 * store only if it is configured to. Otherwise it starts empty, although nothing is deleted.
 *
 * @param files reads the engine's files, from a snapshot if there is one
 * @param status the engine's status before the installation; an engine that does not respond cannot be checked
 * @param spec the engine's resolved spec
 */
public record VersionChangeCheck(EngineHost host, ReadOnlyConnection files, EngineStatus status, EngineSpec spec) {

    private static final String FEATURES = "features";
    private static final String SNAPSHOTTER_FEATURE = "containerd-snapshotter";

    public void check(Optional<String> nextVersion) throws RemoteException, InterruptedException {
        checkSettingsAccepted(nextVersion);
        checkDataPreserved(nextVersion);
    }

    /**
     * Fails if the next version rejects a key of the current {@code daemon.json}, even if the plan removes the key: the new
     * version starts with that file if the new settings are rolled back. An engine that is down is not checked: it gets its settings first, and may need this version as a repair.
     */
    private void checkSettingsAccepted(Optional<String> nextVersion) throws RemoteException, InterruptedException {
        List<String> refused = DaemonKeys.refusedAfterChange(status.binaryVersion(), nextVersion.orElse(""));
        if (refused.isEmpty() || !status.isOperational()) {
            return;
        }
        JsonNode settings = EngineFiles.read(files, host.name()).daemonJson();
        List<String> keys = refused.stream()
                .filter(key -> !settings.at("/" + key.replace('.', '/')).isMissingNode())
                .toList();
        if (!keys.isEmpty()) {
            throw new UserError(host.name() + ": Docker Engine " + nextVersion.orElseThrow()
                    + " would not start, because it does not know " + String.join(", ", keys) + " in "
                    + EngineFiles.DAEMON_JSON + ". Keep the current version, remove that from the engine block or"
                    + " from the file, and apply. Then change the version");
        }
    }

    /**
     * Fails if the next version would start without the existing images and containers, unless a store was chosen
     * explicitly.
     */
    private void checkDataPreserved(Optional<String> nextVersion) throws RemoteException, InterruptedException {
        Optional<EngineStatus.Running> engineWithData = status.daemon()
                .filter(running -> running.usesContainerdStore() && running.containers() + running.images() > 0)
                .filter(running -> !isOlderThan29(running.version()));
        Optional<String> olderVersion = nextVersion.filter(VersionChangeCheck::isOlderThan29);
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

    private static boolean isOlderThan29(String version) {
        return Topic.CONTAINERD_STORE.excludes(version);
    }

    private boolean isStoreConfigured() throws RemoteException, InterruptedException {
        return spec.knownOptions()
                        .known()
                        .features()
                        .known()
                        .containerdSnapshotter()
                        .known()
                        .isPresent()
                || host.readFiles()
                        .daemonJson()
                        .path(FEATURES)
                        .path(SNAPSHOTTER_FEATURE)
                        .asBoolean(false);
    }
}
