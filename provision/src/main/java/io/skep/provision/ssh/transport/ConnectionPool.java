package io.skep.provision.ssh.transport;

import io.skep.plans.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Manages the SSH connections to one host. One connection carries commands and is reopened when lost. Streams that must
 * run as commands use additional connections, because a stream may occupy a session slot for a long time.
 */
public final class ConnectionPool implements AutoCloseable {

    private final SshConnector opener;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<SshLink> forStreams = new ArrayList<>();
    private Optional<SshLink> forCommands = Optional.empty();

    public ConnectionPool(SshConnector opener) {
        this.opener = opener;
    }

    /**
     * Returns the connection for commands. If none is alive, opens one and waits up to {@code timeout} for the host.
     */
    public SshLink forCommands(Duration patience) throws RemoteException, InterruptedException {
        return forCommands(patience, _ -> {});
    }

    /** Returns the connection for commands, and passes the reason to {@code onWait} while the host is unreachable. */
    public SshLink forCommands(Duration patience, Consumer<String> waiting) throws RemoteException, InterruptedException {
        lock.lockInterruptibly();
        try {
            SshLink link = forCommands.filter(SshLink::alive).orElse(null);
            if (link == null) {
                forCommands.ifPresent(SshLink::close);
                link = opener.open(patience, waiting);
                forCommands = Optional.of(link);
            }
            return link;
        } finally {
            lock.unlock();
        }
    }

    /** Acquires a session slot for a long-lived stream and returns the connection that it belongs to. */
    SshLink slotForStream(Duration patience) throws RemoteException, InterruptedException {
        lock.lockInterruptibly();
        try {
            forStreams.removeIf(link -> !link.alive());
            for (SshLink link : forStreams) {
                if (link.slots().tryAcquire()) {
                    return link;
                }
            }
            SshLink link = opener.open(patience, _ -> {});
            forStreams.add(link);
            link.slots().acquire();
            return link;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            forCommands.ifPresent(SshLink::close);
            forStreams.forEach(SshLink::close);
            forStreams.clear();
            forCommands = Optional.empty();
        } finally {
            lock.unlock();
        }
    }
}
