package io.skep.provision.ssh.transport;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.channel.direct.Session;

/** An SSH session that occupies one of its connection's slots until it is closed. */
public final class SessionSlot implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(SessionSlot.class.getName());

    private final SshLink link;
    private final Session session;
    private final AtomicBoolean released = new AtomicBoolean();

    SessionSlot(SshLink link, Session session) {
        this.link = link;
        this.session = session;
    }

    /** Starts the command line. Nothing has run on the host before this call. */
    public Session.Command exec(String line) throws LinkLostException {
        try {
            return session.exec(line);
        } catch (SSHException e) {
            throw new LinkLostException("the connection was lost", e);
        }
    }

    /** Returns whether the session's connection is still usable, as far as is known. */
    public boolean isAlive() {
        return link.isAlive();
    }

    @Override
    public void close() {
        // Close in the background, because the server confirms only after the command has exited.
        Thread.ofVirtual().start(this::closeNow);
    }

    private void closeNow() {
        try {
            session.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "failed to close a session of a lost connection", e);
        } finally {
            if (released.compareAndSet(false, true)) {
                link.slots().release();
            }
        }
    }
}
