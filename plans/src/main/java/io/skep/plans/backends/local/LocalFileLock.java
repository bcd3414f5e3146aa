package io.skep.plans.backends.local;

import io.skep.plans.core.store.Backend.ProcessLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An operating system lock on a file, which is released when its process ends. No other code may open that file,
 * because closing it anywhere in this process would silently release the lock.
 */
final class LocalFileLock implements ProcessLock {
    /**
     * The files that this process has locked. Operating system locks exclude only other processes, so this set excludes
     * other threads.
     */
    private static final Set<Path> LOCKED_BY_THIS_PROCESS = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;

    private LocalFileLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Locks a file, or returns empty if it is already locked. The same file must always be given by the same path. */
    static Optional<ProcessLock> tryLock(Path file) {
        if (!LOCKED_BY_THIS_PROCESS.add(file)) {
            return Optional.empty();
        }
        boolean locked = false;
        // An interrupt would close the channel and release the lock.
        boolean interrupted = Thread.interrupted();
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            locked = channel.tryLock() != null;
            if (locked) {
                return Optional.of(new LocalFileLock(file, channel));
            }
            channel.close();
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot lock " + file + ": " + e.getMessage(), e);
        } finally {
            if (!locked) {
                LOCKED_BY_THIS_PROCESS.remove(file);
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot release the lock on " + file + ": " + e.getMessage(), e);
        } finally {
            LOCKED_BY_THIS_PROCESS.remove(file);
        }
    }
}
