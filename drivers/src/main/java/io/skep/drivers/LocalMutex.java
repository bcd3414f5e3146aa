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

/**
 * A reentrant mutex across all threads and processes on this machine. It is backed by a lock file, which no other code
 * may open.
 */
public final class LocalMutex {

    /** An action that runs while the lock is held. */
    public interface Work<T> {
        T run() throws RemoteException, IOException, InterruptedException;
    }

    // A file lock belongs to the whole process, and closing any channel to the file releases it. Threads therefore take
    // an in-process lock first.
    private static final Map<Path, ReentrantLock> HERE = new ConcurrentHashMap<>();

    private LocalMutex() {}

    /**
     * Runs the action while holding the lock, waiting for the lock if necessary. A thread that already holds it does
     * not wait.
     */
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
