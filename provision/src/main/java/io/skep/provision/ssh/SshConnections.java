package io.skep.provision.ssh;

import io.skep.plans.local.HomeDirectory;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.ssh.auth.LoginMethods;
import io.skep.provision.ssh.auth.SafeAlgorithms;
import io.skep.provision.ssh.transport.ConnectionPool;
import io.skep.provision.ssh.transport.JumpTunnel;
import io.skep.provision.ssh.transport.SshConnector;
import io.skep.provision.ssh.transport.SshLink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import net.schmizz.sshj.Config;

/**
 * Opens SSH connections to hosts and keeps them: one for each host, shared by everybody, opened again when it was lost. Safe for use by
 * several threads. A jump is connected to once for all hosts behind it. Closing it closes every connection; commands started detached go on.
 */
public final class SshConnections implements AutoCloseable {

    private record Key(String host, Endpoint endpoint) {}

    private record Kept(SshConnection connection, ConnectionPool links) {}

    private final LoginMethods.UserKeys userKeys;
    private final Map<Key, Kept> kept = new ConcurrentHashMap<>();

    /** Connections of this process; keys come from files or from the agent that listens at {@code agentSocket}. */
    public SshConnections(Optional<Path> agentSocket) {
        this(agentSocket, Optional.empty());
    }

    /** The same, also with ssh's default identity files in {@code home}. */
    SshConnections(Optional<Path> agentSocket, Optional<Path> home) {
        this.userKeys = new LoginMethods.UserKeys(agentSocket, home);
    }

    /** Connections that use the agent of the environment, {@code SSH_AUTH_SOCK}, where there is one, and ssh's default identity files. */
    public static SshConnections ofEnvironment() {
        return new SshConnections(
                Optional.ofNullable(System.getenv("SSH_AUTH_SOCK"))
                        .filter(text -> !text.isBlank())
                        .map(Path::of),
                Optional.of(HomeDirectory.of(System.getenv())));
    }

    /**
     * The connection to a host, open.
     *
     * @param host its name, for errors
     * @param endpoint where and as whom; its secrets in clear and the way to it filled in
     * @param patience how long to wait for a host that does not answer yet; zero: one try
     * @throws RemoteException naming host, address and cause; retryable when the host may answer later and nobody has waited for it
     *     yet: what a patience was too short for is not waited for again and again
     */
    public Connection connect(String host, Endpoint endpoint, Duration patience)
            throws RemoteException, InterruptedException {
        return connect(host, endpoint, patience, _ -> {});
    }

    /** The same; {@code waiting} receives the reason while the host cannot be reached. */
    public Connection connect(String host, Endpoint endpoint, Duration patience, Consumer<String> waiting)
            throws RemoteException, InterruptedException {
        Kept found = kept.computeIfAbsent(new Key(host, endpoint), this::prepared);
        try {
            found.connection.open(patience, waiting);
        } catch (RemoteException failed) {
            throw patience.isZero() ? failed : waitedFor(failed);
        }
        return found.connection;
    }

    /** The files of a host; the same connection carries them. Closed by the caller. */
    public HostFiles files(String host, Endpoint endpoint, Duration patience)
            throws RemoteException, InterruptedException {
        SshLink link = kept.computeIfAbsent(new Key(host, endpoint), this::prepared)
                .links
                .forCommands(patience);
        link.slots().acquire();
        try {
            return new HostFiles(host, link, SftpSession.open(link.client()));
        } catch (IOException refused) {
            link.slots().release();
            throw new RemoteException(
                    host + " carries no files (" + refused.getMessage()
                            + "); in /etc/ssh/sshd_config there must be a line Subsystem sftp",
                    false,
                    refused);
        }
    }

    @Override
    public void close() {
        kept.values().forEach(each -> each.links.close());
        kept.clear();
    }

    /** Not worth another try, but what was begun before the connection was lost may go on. */
    private static RemoteException waitedFor(RemoteException failed) {
        String message = String.valueOf(failed.getMessage());
        return failed.open() ? RemoteException.stillOpen(message, failed) : new RemoteException(message, false, failed);
    }

    private Kept prepared(Key key) {
        JumpTunnel jumps = new JumpTunnel(key.host, key.endpoint, this::linksOf);
        SshConnector opener = new SshConnector(jumps, algorithms(key.endpoint), userKeys);
        ConnectionPool links = new ConnectionPool(opener);
        return new Kept(new SshConnection(new RootShell(key.host, key.endpoint), links), links);
    }

    /** A jump that is a host of the topology shares that one's connection. */
    private ConnectionPool linksOf(Jump.Machine jump) {
        return kept.computeIfAbsent(new Key(jump.name(), jump.endpoint()), this::prepared).links;
    }

    private static Config algorithms(Endpoint endpoint) {
        return endpoint.legacyAlgorithms() ? OnceForOld.CONFIG : Once.CONFIG;
    }

    /** Made on first use: it loads and tries every algorithm. */
    private static final class Once {
        private static final Config CONFIG = SafeAlgorithms.config();
    }

    /** The same, for machines so old that weak algorithms were allowed for them. */
    private static final class OnceForOld {
        private static final Config CONFIG = SafeAlgorithms.withLegacy();
    }
}
