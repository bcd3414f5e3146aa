package io.skep.provision.ssh.transport;

import io.skep.plans.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The connections to one host: one for commands, kept and opened again when it is lost; and, only where streams have to be run as
 * commands, further ones for these, since a stream may hold its slot for long.
 */
public final class ConnectionPool implements AutoCloseable {

    private final SshConnector opener;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<SshLink> forStreams = new ArrayList<>();
    private Optional<SshLink> forCommands = Optional.empty();

    public ConnectionPool(SshConnector opener) {
        this.opener = opener;
    }

    /** The connection for commands, opened with the given patience where there is none that lives. */
    public SshLink forCommands(Duration patience) throws RemoteException, InterruptedException {
        return forCommands(patience, _ -> {});
    }

    /** The same; {@code waiting} receives the reason while the host cannot be reached. */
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

    /** A connection with a free slot for a long stream; the slot is taken. */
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
