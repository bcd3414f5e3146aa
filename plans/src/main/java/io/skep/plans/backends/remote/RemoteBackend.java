package io.skep.plans.backends.remote;

import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.ServerLock;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A place on a network that keeps bytes under names, for one state. Every call may fail with an IOException: then it is open whether it was
 * done, and it may be tried again. What no further try would mend is a {@link io.skep.plans.failure.UserError}. Safe for any thread; never
 * called in a thread that may be interrupted.
 */
public interface RemoteBackend {

    /** Where it is, for people; holds no password. */
    String place();

    /** Adds a name, durably; false where it is there already, whoever added it. Of two who try at once, at most one adds it. */
    boolean add(String name, byte[] content) throws IOException;

    /** What is kept under a name now. */
    Optional<byte[]> read(String name) throws IOException;

    /** Everything that is kept under names that begin so. */
    SortedMap<String, byte[]> readAll(String beginning) throws IOException;

    /** The names there are that begin so; never an old answer. */
    SortedSet<String> names(String beginning) throws IOException;

    /** Keeps something under a name, in place of what was there. */
    void put(String name, byte[] content) throws IOException;

    /** Removes names, where they are there. */
    void remove(Collection<String> names) throws IOException;

    /** See {@link Backend#pass}. */
    default Optional<Backend.Gate> pass(String name) throws IOException {
        return Optional.of(() -> {});
    }

    /** Removes everything of this state. */
    default void clear() throws IOException {
        remove(names(""));
    }

    /** See {@link Backend#serverLock}. */
    default Optional<ServerLock> serverLock() throws IOException {
        return Optional.empty();
    }

    /** See {@link Backend#release}. */
    default void release(ServerLock lock) throws IOException {
        throw new IllegalStateException(place() + " has no server lock");
    }

    /** Another process holds the server's lock. A later attempt may succeed. */
    final class Busy extends IOException {
        private static final long serialVersionUID = 1L;

        public Busy(String message) {
            super(message);
        }
    }
}
