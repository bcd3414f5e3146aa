package io.skep.drivers;

import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** Work on this machine that only one thread of one process may do at a time; the lock is a file that nobody else opens. */
public final class LocalMutex {

    /** What is done while nobody else does it. */
    public interface Work<T> {
        T run() throws RemoteException, IOException, InterruptedException;
    }

    // A file lock belongs to the whole process, and ends with the first of its channels that is closed.
    private static final Map<Path, ReentrantLock> HERE = new ConcurrentHashMap<>();

    private LocalMutex() {}

    /** Waits for its turn, works, and lets the next one in; a thread that has its turn already just works. */
    public static <T> T in(Path file, Work<T> work) throws RemoteException, IOException, InterruptedException {
        ReentrantLock lock = HERE.computeIfAbsent(file.toAbsolutePath().normalize(), _ -> new ReentrantLock(true));
        lock.lockInterruptibly();
        try {
            if (lock.getHoldCount() > 1) {
                return work.run();
            }
            Files.createDirectories(file.toAbsolutePath().getParent());
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var _ = channel.lock()) {
                return work.run();
            }
        } finally {
            lock.unlock();
        }
    }
}
