package io.skep.provision.engine.daemon;

import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Supports engines that run as an unprivileged user, as described under "Rootless mode" in Docker's manual. A marker
 * file on the host names the user. While it exists, root's engine does not start and the default socket links to the
 * user's socket, so clients need no special handling.
 */
public final class Rootless {

    /** The marker file, which holds the user's name. */
    public static final String MARKER_FILE = "/etc/docker/skep-rootless";

    /**
     * A shell condition that is true if querying the engine will not start it through socket activation. Read-only
     * commands test it first.
     */
    public static final String SAFE_TO_QUERY =
            "[ ! -d /run/systemd/system ] || [ -e " + MARKER_FILE + " ] || systemctl is-active --quiet docker";

    private Rootless() {}

    /** Reads the rootless user from the host's marker file. Returns empty if the engine runs as root. */
    public static Optional<String> readUser(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return Optional.of(EngineFiles.readText(host, MARKER_FILE).strip()).filter(name -> !name.isEmpty());
    }

    /**
     * Disables the host's rootless engine, if it has one. First removes {@code data-root} from {@code daemon.json} and
     * deletes the backup of that file. Otherwise the engine would start as root on a directory whose contents an
     * unprivileged user controls.
     */
    public static void disable(EngineHost host) throws RemoteException, InterruptedException {
        if (readUser(host.connection()).isEmpty()) {
            return;
        }
        EngineFiles files = host.readFiles();
        ObjectNode daemon = files.daemonJson().deepCopy();
        daemon.remove("data-root");
        new EngineFiles(daemon, files.environmentFile(), files.tls()).write(host.connection(), files);
        EngineFiles.requireSuccess(host.connection().run(EngineFiles.DELETE_BACKUP));
        EngineFiles.requireSuccess(host.connection().run(RootlessService.DISABLE));
    }
}
