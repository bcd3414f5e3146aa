package io.skep.provision.ssh;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test an in-process SSH server named alpha, and a client that has no agent. */
public abstract class SshServerFixture {

    @TempDir
    protected Path directory;

    protected final SshConnections connections = TestConnections.open(Optional.empty());
    protected EmbeddedSshServer server;

    @BeforeEach
    protected final void startServer() throws IOException {
        server = EmbeddedSshServer.start(directory, "alpha");
    }

    @AfterEach
    protected final void stopServer() throws IOException {
        connections.close();
        server.close();
    }
}
