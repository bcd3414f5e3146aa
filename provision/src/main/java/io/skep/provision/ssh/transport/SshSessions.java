package io.skep.provision.ssh.transport;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.util.Optional;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session;

/**
 * Opens sessions on a host's connections and reconnects if necessary. Retrying is safe because nothing runs before a
 * session is open.
 */
public final class SshSessions {

    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration SESSION_RETRY_DELAY = Duration.ofMillis(200);
    private static final int MAX_CONNECTION_LOSSES = 4;
    private static final int MAX_SESSION_RETRIES = 100;

    private final String host;
    private final ConnectionPool pool;

    public SshSessions(String host, ConnectionPool pool) {
        this.host = host;
        this.pool = pool;
    }

    /** Opens a session for a command, waiting for a free slot. */
    public SessionSlot openForCommand() throws RemoteException, InterruptedException {
        return open(false);
    }

    /** Opens a session for a long-lived stream. */
    public SessionSlot openForStream() throws RemoteException, InterruptedException {
        return open(true);
    }

    private SessionSlot open(boolean stream) throws RemoteException, InterruptedException {
        int connectionLosses = 0;
        Backoff refusals = RetryPolicy.ofAttempts(MAX_SESSION_RETRIES + 1, SESSION_RETRY_DELAY)
                .start();
        while (true) {
            SshLink link = stream ? pool.acquireStreamSlot(RECONNECT_TIMEOUT) : acquireCommandSlot();
            Optional<Session> session = Optional.empty();
            try {
                session = Optional.of(link.client().startSession());
                return new SessionSlot(link, session.get());
            } catch (OpenFailException e) {
                // The server allows fewer sessions than assumed, so wait for one to end.
                pool.noteRefusedSession();
                if (!refusals.awaitNext()) {
                    throw new RemoteException(
                            host + " refuses to open another SSH session (" + e.getMessage()
                                    + "). Increase MaxSessions in /etc/ssh/sshd_config on the host",
                            true,
                            e);
                }
            } catch (SSHException | IllegalStateException e) {
                // SSHJ throws IllegalStateException ("Not connected") if the connection was just lost.
                link.close();
                if (++connectionLosses >= MAX_CONNECTION_LOSSES) {
                    throw new RemoteException(
                            "the connection to " + host + " was lost " + connectionLosses + " times: " + e.getMessage(),
                            true,
                            e);
                }
            } finally {
                if (session.isEmpty()) {
                    link.slots().release();
                }
            }
        }
    }

    private SshLink acquireCommandSlot() throws RemoteException, InterruptedException {
        SshLink link = pool.commandLink(RECONNECT_TIMEOUT);
        link.slots().acquire();
        return link;
    }
}
