package io.skep.plans.backends.remote;

import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.Advised;
import io.skep.plans.failure.NextStep;
import io.skep.plans.http.RequestBudget;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A network service that stores the named entries of one state.
 *
 * <p>If a call throws an {@link IOException}, it may or may not have taken effect, and it can be retried. A failure
 * that a retry cannot fix is a {@link io.skep.plans.failure.UserError}.
 *
 * <p>Implementations are thread-safe. They are never called on a thread that may be interrupted.
 */
public interface RemoteBackend {

    /** Returns the backend's location for messages. It contains no password. */
    String location();

    /**
     * Durably creates an entry. Returns false if the entry already exists, regardless of who created it. Of concurrent
     * calls with the same name, at most one succeeds.
     */
    boolean create(String name, byte[] content) throws IOException;

    /** Returns the current content of an entry, or empty if it does not exist. */
    Optional<byte[]> read(String name) throws IOException;

    /** Returns all entries whose names start with the prefix. */
    SortedMap<String, byte[]> readAll(String prefix) throws IOException;

    /** Returns the names that start with the prefix. The result is never stale. */
    SortedSet<String> list(String prefix) throws IOException;

    /** Writes an entry, replacing any existing content. */
    void put(String name, byte[] content) throws IOException;

    /** Removes entries, ignoring names that do not exist. */
    void remove(Collection<String> names) throws IOException;

    /**
     * Returns whether the server has made this name a directory, because longer names start with it and a slash. Such
     * a server cannot store an entry under the name itself.
     */
    default boolean isDirectory(String name) throws IOException {
        return false;
    }

    /** See {@link Backend#tryProcessLock}. */
    default Optional<Backend.ProcessLock> tryProcessLock(String name) throws IOException {
        return Optional.of(() -> {});
    }

    /** Removes all entries of this state. */
    default void clear() throws IOException {
        remove(list(""));
    }

    /** See {@link Backend#serverLock}. */
    default Optional<ServerLock> serverLock() throws IOException {
        return Optional.empty();
    }

    /** See {@link Backend#release}. */
    default void release(ServerLock lock) throws IOException {
        throw new IllegalStateException(location() + " has no server lock");
    }

    /** Returns the failure for a response that may be retried, given its {@code Retry-After} header. */
    static IOException transientFailure(String message, Optional<String> retryAfter, Instant now) {
        return retryAfter
                .flatMap(value -> RequestBudget.parseWait(value.strip(), now))
                .<IOException>map(wait -> new ThrottledException(message, wait))
                .orElseGet(() -> new IOException(message));
    }

    /** The server has refused a request, and said how long to wait before the next attempt. */
    final class ThrottledException extends IOException {
        private static final long serialVersionUID = 1L;

        private final Duration requestedWait;

        ThrottledException(String message, Duration requestedWait) {
            super(message);
            this.requestedWait = requestedWait;
        }

        Duration requestedWait() {
            return requestedWait;
        }
    }

    /** Another process holds the server's lock. A later attempt may succeed. */
    final class BusyException extends IOException implements Advised {
        private static final long serialVersionUID = 1L;

        private final transient List<NextStep> nextSteps;

        public BusyException(String message, NextStep... nextSteps) {
            super(message);
            this.nextSteps = List.of(nextSteps);
        }

        @Override
        public List<NextStep> nextSteps() {
            return nextSteps;
        }
    }
}
