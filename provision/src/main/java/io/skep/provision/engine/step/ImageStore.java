package io.skep.provision.engine.step;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.spec.EngineVersion;
import java.util.Optional;

/**
 * Where an engine that is about to be replaced keeps its images and containers. One that was new with 29 or later has them in containerd's image store.
 * An older one looks there only where its settings say so: without, it starts with none of them, though nothing is deleted.
 *
 * @param status of the engine before another one is installed; one that does not answer cannot tell
 * @param spec of the engine, resolved
 */
record ImageStore(EngineHost host, EngineStatus status, Entries spec) {

    private static final int SINCE = 29;
    private static final String FEATURES = "features";
    private static final String FEATURE = "containerd-snapshotter";

    /** Fails where the next version would start without what is there, and nobody wrote which store it is to have. */
    void checkKept(Optional<String> next) throws RemoteException, InterruptedException {
        Optional<EngineStatus.Running> full = status.answers()
                .filter(running -> running.snapshots() && running.containers() + running.images() > 0)
                .filter(running -> !EngineVersion.before(SINCE, running.version()));
        Optional<String> older = next.filter(version -> EngineVersion.before(SINCE, version));
        if (full.isEmpty() || older.isEmpty() || chosen()) {
            return;
        }
        EngineStatus.Running running = full.get();
        throw new UserError(host.name() + ": Docker Engine " + running.version() + " keeps " + running.containers()
                + " containers and " + running.images() + " images in containerd's image store, and " + older.get()
                + " would start without them. Write options = { features = { containerd-snapshotter = true } }"
                + " to have it use that store, or = false to let it begin with its own");
    }

    private boolean chosen() throws RemoteException, InterruptedException {
        Entries asked = Values.entriesOf(Values.entriesOf(spec, "options"), FEATURES);
        return Values.boolOf(asked, FEATURE).isPresent()
                || host.files().daemon().path(FEATURES).path(FEATURE).asBoolean(false);
    }
}
