package io.skep.swarm.node.model;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/**
 * Reads when an engine started, so that a caller can tell whether it has restarted. The Engine API does not report
 * that. So this reads the modification time of the PID file, which the engine writes at each start.
 */
public final class EngineStart {

    /** The second path is that of a rootless engine. */
    public static final Command READ =
            Command.readOnly("sh", "-c", "stat -c %y /var/run/docker.pid || stat -c %y /run/user/*/docker.pid");

    private EngineStart() {}

    /** Returns the time in the host's format, or empty if the engine does not run or keeps the file elsewhere. */
    public static Optional<String> read(ReadOnlyConnection connection) throws RemoteException, InterruptedException {
        CommandResult result = connection.query(READ);
        return result.isSuccess() ? Optional.of(result.stdout().strip()) : Optional.empty();
    }
}
