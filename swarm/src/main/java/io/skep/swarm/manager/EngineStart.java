package io.skep.swarm.manager;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/** Tells when an engine started, which its API does not. The engine writes its PID file at each start, and removes it when it stops. */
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
