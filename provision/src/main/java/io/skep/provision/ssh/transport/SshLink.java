package io.skep.provision.ssh.transport;

import io.skep.plans.retry.TimeLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.transport.TransportException;

/**
 * One authenticated SSH connection and its session slots. Sends keepalive requests and closes itself if one goes
 * unanswered, so that threads blocked on the connection fail instead of hanging.
 */
public final class SshLink implements AutoCloseable {

    /** OpenSSH allows ten sessions per connection by default. This limit leaves a margin of two. */
    static final int MAX_SESSIONS = 8;

    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(15);
    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(45);
    private static final System.Logger LOG = System.getLogger(SshLink.class.getName());

    private final SSHClient client;
    private final Optional<DirectConnection> channel;
    private final Semaphore slots = new Semaphore(MAX_SESSIONS);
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
    public boolean isAlive() {
        // SSHJ may briefly report a connection as connected after its transport has died.
        return !closed && client.isConnected() && client.isAuthenticated();
    }

    @Override
    public void close() {
        closed = true;
        closeQuietly(client, channel);
    }

    /** Closes a connection in any state, without waiting for the peer. */
    static void closeQuietly(SSHClient client, Optional<DirectConnection> channel) {
        try {
            client.close();
        } catch (IOException | IndexOutOfBoundsException e) {
            // A tunneled connection may find the outer connection closed in the middle of its last packet.
            LOG.log(System.Logger.Level.DEBUG, "failed to close a broken connection", e);
        }
        channel.ifPresent(SshLink::closeInBackground);
    }

    private void keepAlive() {
        try {
            while (isAlive()) {
                Thread.sleep(KEEP_ALIVE_INTERVAL);
                if (isAlive() && !respondsToKeepAlive()) {
                    LOG.log(System.Logger.Level.DEBUG, "no keep-alive response from " + client.getRemoteHostname());
                    // Close the transport first: a graceful disconnect could wait forever for the dead peer.
                    closeTransport();
                    close();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "keep-alive ended", e);
            close();
        }
    }

    private void closeTransport() throws IOException {
        if (channel.isPresent()) {
            closeInBackground(channel.get());
        } else {
            client.getSocket().close();
        }
    }

    /**
     * Closes a channel without waiting for the peer's confirmation. That takes a round trip, and a jump host sends it
     * only after the target host has closed its side.
     */
    public static void closeInBackground(Channel channel) {
        Thread.ofVirtual().start(() -> {
            try {
                channel.close();
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "failed to close a channel of a lost connection", e);
            }
        });
    }

    private boolean respondsToKeepAlive() throws InterruptedException {
        Thread sender = Thread.ofVirtual().unstarted(this::sendKeepAlive);
        sender.start();
        return sender.join(TimeLimits.scale(KEEP_ALIVE_TIMEOUT));
    }

    private void sendKeepAlive() {
        try {
            // Twice the timeout outlasts respondsToKeepAlive, which would mistake a timeout here for an answer.
            client.getConnection()
                    .sendGlobalRequest("keepalive@openssh.com", true, new byte[0])
                    .retrieve(TimeLimits.scale(KEEP_ALIVE_TIMEOUT).toMillis() * 2, TimeUnit.MILLISECONDS);
        } catch (ConnectionException e) {
            // A server may not support the request; a rejection also proves that it is alive.
            LOG.log(System.Logger.Level.TRACE, "keep-alive answered", e);
        } catch (TransportException e) {
            LOG.log(System.Logger.Level.DEBUG, "keep-alive failed", e);
        }
    }
}
