package io.skep.provision.ssh;

import io.skep.plans.pace.ConnectionPace;
import io.skep.plans.pace.PauseNotices;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** Opens SSH connections that use neither the user's keys nor the history of earlier runs' connections. */
public final class TestConnections {

    private TestConnections() {}

    /** Takes keys from files, or from the agent at {@code agentSocket}. */
    public static SshConnections open(Optional<Path> agentSocket) {
        return open(agentSocket, Optional.empty());
    }

    /** Also tries ssh's default identity files in {@code home}. */
    static SshConnections open(Optional<Path> agentSocket, Optional<Path> home) {
        return new SshConnections(
                agentSocket,
                home,
                (host, endpoint) -> new ConnectionPace(
                        host,
                        endpoint.address(),
                        endpoint.port(),
                        Optional.empty(),
                        InstantSource.system(),
                        Thread::sleep,
                        PauseNotices::show));
    }
}
