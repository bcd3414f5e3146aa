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
    public interface LockedAction<T> {
        T run() throws RemoteException, IOException, InterruptedException;
    }

    // A file lock belongs to the whole process, and closing any channel to the file releases it. Threads therefore take
    // an in-process lock first.
    private static final Map<Path, ReentrantLock> THREAD_LOCKS = new ConcurrentHashMap<>();

    private LocalMutex() {}

    /**
     * Runs the action while holding the lock, waiting for the lock if necessary. A thread that already holds it does
     * not wait.
     */
    public static <T> T withLock(Path lockFile, LockedAction<T> action)
            throws RemoteException, IOException, InterruptedException {
        ReentrantLock lock =
                THREAD_LOCKS.computeIfAbsent(lockFile.toAbsolutePath().normalize(), _ -> new ReentrantLock(true));
        lock.lockInterruptibly();
        try {
            if (lock.getHoldCount() > 1) {
                return action.run();
            }
            Files.createDirectories(lockFile.toAbsolutePath().getParent());
            try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var _ = channel.lock()) {
                return action.run();
            }
        } finally {
            lock.unlock();
        }
    }
}
