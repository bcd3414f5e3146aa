package io.skep.provision.ssh.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.transport.TransportException;

/**
 * One authenticated SSH connection and its session slots. Sends keepalive requests and closes itself if one goes
 * unanswered, so that threads blocked on the connection fail instead of hanging.
 */
public final class SshLink implements AutoCloseable {

    /** OpenSSH allows ten sessions per connection by default; two are left spare. */
    static final int SLOTS = 8;

    private static final Duration BETWEEN_SIGNS = Duration.ofSeconds(15);
    private static final Duration WAIT_FOR_SIGN = Duration.ofSeconds(45);
    private static final System.Logger LOG = System.getLogger(SshLink.class.getName());

    private final SSHClient client;
    private final Optional<DirectConnection> channel;
    private final Semaphore slots = new Semaphore(SLOTS);
    private volatile boolean closed;

    /**
     * Wraps an authenticated client and starts the keepalive thread.
     *
     * @param channel the channel through the jump host, or empty for a direct connection
     */
    SshLink(SSHClient client, Optional<DirectConnection> channel) {
        this.client = client;
        this.channel = channel;
        Thread.ofVirtual().name("skep-keep-alive-" + client.getRemoteHostname()).start(this::keepAlive);
    }

    public SSHClient client() {
        return client;
    }

    public Semaphore slots() {
        return slots;
    }

    /** Returns whether the connection is still usable, as far as is known. */
    boolean alive() {
        // SSHJ may briefly report a connection as connected after its transport has died.
        return !closed && client.isConnected() && client.isAuthenticated();
    }

    @Override
    public void close() {
        closed = true;
        drop(client, channel);
    }

    /** Closes a connection in any state, without waiting for the peer. */
    static void drop(SSHClient client, Optional<DirectConnection> channel) {
        try {
            client.close();
        } catch (IOException | IndexOutOfBoundsException alreadyBroken) {
            // A tunneled connection may find the outer connection closed in the middle of its last packet.
            LOG.log(System.Logger.Level.DEBUG, "failed to close a broken connection", alreadyBroken);
        }
        channel.ifPresent(SshLink::drop);
    }

    private void keepAlive() {
        try {
            while (alive()) {
                Thread.sleep(BETWEEN_SIGNS);
                if (alive() && !answers()) {
                    LOG.log(System.Logger.Level.DEBUG, "no keep-alive response from " + client.getRemoteHostname());
                    // Close the transport first: a graceful disconnect could wait forever for the dead peer.
                    cut();
                    close();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (IOException broken) {
            LOG.log(System.Logger.Level.DEBUG, "keep-alive ended", broken);
            close();
        }
    }

    private void cut() throws IOException {
        if (channel.isPresent()) {
            drop(channel.get());
        } else {
            client.getSocket().close();
        }
    }

    /**
     * Closes the channel in the background, because the jump host confirms only after the target host has closed its
     * side.
     */
    private static void drop(DirectConnection channel) {
        Thread.ofVirtual().start(() -> {
            try {
                channel.close();
            } catch (IOException gone) {
                LOG.log(System.Logger.Level.DEBUG, "failed to close a channel of a lost connection", gone);
            }
        });
    }

    private boolean answers() throws InterruptedException {
        Thread asking = Thread.ofVirtual().unstarted(this::ask);
        asking.start();
        return asking.join(WAIT_FOR_SIGN);
    }

    private void ask() {
        try {
            client.getConnection()
                    .sendGlobalRequest("keepalive@openssh.com", true, new byte[0])
                    .retrieve(WAIT_FOR_SIGN.toMillis() * 2, TimeUnit.MILLISECONDS);
        } catch (ConnectionException refused) {
            // A server may not support the request; a rejection also proves that it is alive.
            LOG.log(System.Logger.Level.TRACE, "keep-alive answered", refused);
        } catch (TransportException broken) {
            LOG.log(System.Logger.Level.DEBUG, "keep-alive failed", broken);
        }
    }
}
