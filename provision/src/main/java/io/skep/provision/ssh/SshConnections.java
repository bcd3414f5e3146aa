package io.skep.provision.ssh;

import io.skep.plans.local.HomeDirectory;
import io.skep.plans.pace.ConnectionPace;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Witness;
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
import java.util.function.BiFunction;
import java.util.function.Consumer;
import net.schmizz.sshj.Config;

/**
 * Opens and caches SSH connections: one per host, shared by all callers and reopened when lost. All hosts behind a jump
 * host share one connection to it.
 *
 * <p>Thread-safe. Closing this object closes every connection; detached commands keep running.
 */
public final class SshConnections implements AutoCloseable {

    private record ConnectionKey(String host, Endpoint endpoint) {}

    private record CachedConnection(SshConnection connection, ConnectionPool pool) {}

    private final LoginMethods.UserKeys userKeys;
    private final BiFunction<String, Endpoint, ConnectionPace> paces;
    private final Map<ConnectionKey, CachedConnection> cache = new ConcurrentHashMap<>();

    SshConnections(
            Optional<Path> agentSocket, Optional<Path> home, BiFunction<String, Endpoint, ConnectionPace> paces) {
        this.userKeys = new LoginMethods.UserKeys(agentSocket, home);
        this.paces = paces;
    }

    /** Creates an instance that uses the agent at {@code SSH_AUTH_SOCK}, if set, and ssh's default identity files. */
    public static SshConnections fromEnvironment() {
        return new SshConnections(
                Optional.ofNullable(System.getenv("SSH_AUTH_SOCK"))
                        .filter(text -> !text.isBlank())
                        .map(Path::of),
                Optional.of(HomeDirectory.of(System.getenv())),
                (host, endpoint) -> ConnectionPace.of(host, endpoint.address(), endpoint.port()));
    }

    /**
     * Returns an open connection to a host.
     *
     * @param host the host's name, for error messages
     * @param endpoint the address and credentials, with secrets revealed and jump hosts resolved
     * @param timeout how long to wait for a host that does not respond yet; zero means a single attempt
     * @param onWait gets the reason while the host is unreachable
     * @throws RemoteException naming the host, address and cause. It is retryable only if the host may respond later
     *     and the timeout was zero, so that callers do not repeat a wait that has already timed out
     */
    public Connection connect(String host, Endpoint endpoint, Duration timeout, Consumer<String> onWait)
            throws RemoteException, InterruptedException {
        CachedConnection cached = cache.computeIfAbsent(new ConnectionKey(host, endpoint), this::createConnection);
        try {
            cached.connection.open(timeout, onWait);
        } catch (RemoteException failure) {
            throw timeout.isZero() ? failure : asNonRetryable(failure);
        }
        return cached.connection;
    }

    /**
     * Returns an open connection to a host that should be running. A host that does not answer is waited for once, and
     * only briefly if the witness reports it down. Later calls fail at once, until the host has answered again.
     */
    public Connection connectForRead(String host, Endpoint endpoint, Witness witness)
            throws RemoteException, InterruptedException {
        SshConnection connection =
                cache.computeIfAbsent(new ConnectionKey(host, endpoint), this::createConnection).connection;
        connection.openForRead(witness);
        return connection;
    }

    /**
     * Starts a login that a later {@link #connectForRead} with the same arguments takes over, with its result. It reports nothing,
     * and is left out if it could prompt, needs a secret or a jump host, or a limiter may be near its allowance.
     */
    public void logInEarly(String host, Endpoint endpoint) {
        cache.computeIfAbsent(new ConnectionKey(host, endpoint), this::createConnection)
                .connection
                .logInEarly();
    }

    /**
     * Logs in to a new machine whatever its host key, and returns that key. The connection is closed at once, so every command runs
     * on one that is verified.
     */
    public String learnHostKey(String host, Endpoint endpoint, Duration timeout, Consumer<String> onWait)
            throws RemoteException, InterruptedException {
        try {
            return SshConnector.learnHostKey(
                    new JumpTunnel(host, endpoint, this::poolFor),
                    paces.apply(host, endpoint),
                    algorithms(endpoint),
                    userKeys,
                    timeout,
                    onWait);
        } catch (RemoteException failure) {
            throw asNonRetryable(failure);
        }
    }

    /** Opens an SFTP session on the host's shared connection. The caller must close it. */
    public HostFiles files(String host, Endpoint endpoint, Duration timeout)
            throws RemoteException, InterruptedException {
        SshLink link = cache.computeIfAbsent(new ConnectionKey(host, endpoint), this::createConnection)
                .pool
                .commandLink(timeout);
        link.slots().acquire();
        try {
            return new HostFiles(host, link, SftpSession.open(link.client()));
        } catch (IOException e) {
            link.slots().release();
            throw new RemoteException(
                    "cannot start SFTP on " + host + " (" + e.getMessage()
                            + "). Check that /etc/ssh/sshd_config on the host has a \"Subsystem sftp\" line",
                    false,
                    e);
        }
    }

    @Override
    public void close() {
        cache.values().forEach(cached -> cached.pool.close());
        cache.clear();
    }

    /** Makes a failure non-retryable, while preserving whether an operation started earlier may still be running. */
    private static RemoteException asNonRetryable(RemoteException failure) {
        String message = String.valueOf(failure.getMessage());
        return failure.isOutcomeUnknown()
                ? RemoteException.outcomeUnknown(message, failure)
                : new RemoteException(message, false, failure);
    }

    private CachedConnection createConnection(ConnectionKey key) {
        JumpTunnel tunnel = new JumpTunnel(key.host, key.endpoint, this::poolFor);
        SshConnector connector =
                new SshConnector(tunnel, paces.apply(key.host, key.endpoint), algorithms(key.endpoint), userKeys);
        ConnectionPool pool = new ConnectionPool(connector);
        return new CachedConnection(new SshConnection(new RootShell(key.host, key.endpoint), pool), pool);
    }

    /** Returns the pool of a jump host. A jump host that is a host of the topology shares that host's connection. */
    private ConnectionPool poolFor(Jump.Machine jump) {
        return cache.computeIfAbsent(new ConnectionKey(jump.name(), jump.endpoint()), this::createConnection).pool;
    }

    private static Config algorithms(Endpoint endpoint) {
        return endpoint.legacyAlgorithms() ? LegacyConfigHolder.CONFIG : DefaultConfigHolder.CONFIG;
    }

    /** Initialized lazily, because building the configuration loads and tests every algorithm. */
    private static final class DefaultConfigHolder {
        private static final Config CONFIG = SafeAlgorithms.config();
    }

    /** Lazily holds the configuration for hosts that allow legacy algorithms. */
    private static final class LegacyConfigHolder {
        private static final Config CONFIG = SafeAlgorithms.withLegacy();
    }
}
