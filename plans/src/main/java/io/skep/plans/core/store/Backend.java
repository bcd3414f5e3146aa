package io.skep.plans.core.store;

import java.util.Optional;
import java.util.SortedSet;

/**
 * Stores the named objects of one state without interpreting them. To support a new storage location, implement this
 * interface, pass it to a {@link BackendStateStore}, and test it with {@code BackendContract}. A failed read or write
 * throws an {@link java.io.UncheckedIOException} that names the location.
 *
 * <p>Names are short and consist of lowercase letters, digits, hyphens and dots.
 *
 * <p>Safe for concurrent use by threads and by processes.
 */
public interface Backend {

    /** Returns the location for messages, such as a directory or a URL. It never contains a password. */
    String location();

    /** Returns the names of all objects. Objects that are added or removed concurrently may or may not be included. */
    SortedSet<String> names();

    /** Returns whether an object exists now. The result is never cached or stale. */
    boolean exists(String name);

    /** Returns the current content of an object, or empty if it does not exist. */
    Optional<byte[]> read(String name);

    /**
     * Creates an object, or returns false if it already exists. Readers see either nothing or the complete object, and
     * at most one concurrent caller succeeds. The object survives a power failure once this method returns.
     */
    boolean create(String name, byte[] content);

    /** Creates an object like {@link #create}, except that it need not survive a power failure. Used for lock records. */
    boolean createNonDurable(String name, byte[] content);

    /**
     * Creates or replaces an object. Readers see either the old or the new content. It need not survive a power
     * failure.
     */
    void put(String name, byte[] content);

    /** Replaces an object durably, and leaves nothing of its old content behind. */
    void rewrite(String name, byte[] content);

    /** Removes an object if it exists. */
    void remove(String name);

    /** Removes every object. */
    default void clear() {
        names().forEach(this::remove);
    }

    /**
     * Returns the lock that is currently held on the backend's server, if any. Only backends whose protocol has its own
     * lock, such as HTTP, return one.
     */
    default Optional<ServerLock> serverLock() {
        return Optional.empty();
    }

    /** Releases a lock that {@link #serverLock} returned. */
    default void release(ServerLock lock) {
        throw new IllegalStateException(location() + " has no server lock");
    }

    /** Creates an appendable object, or returns empty if the name exists. Readers see everything appended so far. */
    Optional<Appender> createAppendable(String name);

    /**
     * Tries to acquire an exclusive lock that is released when the process ends for any reason. Returns empty if the
     * lock is already held. A backend without such locks always succeeds.
     */
    Optional<ProcessLock> tryProcessLock(String name);

    /** Appends to one object. */
    interface Appender extends AutoCloseable {

        /**
         * Appends durably: the content survives a power failure once this method returns. After a failure, every later
         * call fails. An interrupt does not abort the write.
         */
        void append(byte[] content);

        @Override
        void close();
    }

    /** An acquired process lock, which is released by closing it or when the process ends. */
    interface ProcessLock extends AutoCloseable {

        @Override
        void close();
    }
}
