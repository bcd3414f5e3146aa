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
 * One open SSH connection, logged in, and its session slots. Asks the host for a sign of life now and then, and closes itself when none
 * comes, so that whoever waits on it learns that it is lost.
 */
public final class SshLink implements AutoCloseable {

    /** OpenSSH allows ten sessions on a connection unless told otherwise; two are left for others. */
    static final int SLOTS = 8;

    private static final Duration BETWEEN_SIGNS = Duration.ofSeconds(15);
    private static final Duration WAIT_FOR_SIGN = Duration.ofSeconds(45);
    private static final System.Logger LOG = System.getLogger(SshLink.class.getName());

    private final SSHClient client;
    private final Optional<DirectConnection> channel;
    private final Semaphore slots = new Semaphore(SLOTS);
    private volatile boolean closed;

    /** @param channel through the jump before the host; empty where it was reached directly */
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

    /** Whether commands can be started on it, as far as one knows. */
    boolean alive() {
        // SSHJ may go on calling a connection connected for a moment after its transport has died.
        return !closed && client.isConnected() && client.isAuthenticated();
    }

    @Override
    public void close() {
        closed = true;
        drop(client, channel);
    }

    /** Closes a connection in whatever state it is, without waiting for the other side. */
    static void drop(SSHClient client, Optional<DirectConnection> channel) {
        try {
            client.close();
        } catch (IOException | IndexOutOfBoundsException alreadyBroken) {
            // What flows through another connection may find that one closed in the middle of its last packet.
            LOG.log(System.Logger.Level.DEBUG, "closing a broken connection", alreadyBroken);
        }
        channel.ifPresent(SshLink::drop);
    }

    private void keepAlive() {
        try {
            while (alive()) {
                Thread.sleep(BETWEEN_SIGNS);
                if (alive() && !answers()) {
                    LOG.log(System.Logger.Level.DEBUG, "no sign of life from " + client.getRemoteHostname());
                    // The line first: a polite goodbye could wait for the dead peer for ever.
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

    /** The jump confirms a close only when the host behind it has closed; nobody should wait for that. */
    private static void drop(DirectConnection channel) {
        Thread.ofVirtual().start(() -> {
            try {
                channel.close();
            } catch (IOException gone) {
                LOG.log(System.Logger.Level.DEBUG, "closing a channel of a lost connection", gone);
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
            // Servers need not know the request: a refusal is a sign of life too.
            LOG.log(System.Logger.Level.TRACE, "keep-alive answered", refused);
        } catch (TransportException broken) {
            LOG.log(System.Logger.Level.DEBUG, "keep-alive failed", broken);
        }
    }
}
