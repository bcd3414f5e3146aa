package io.skep.plans.remote;

/**
 * Another source that knows whether a host is down, such as the swarm's managers. Time alone cannot tell a dead host
 * from a slow one, so a connection gives up early only if a witness agrees.
 */
@FunctionalInterface
public interface Witness {
    /** Knows nothing, so the host gets the full time to answer. */
    Witness NONE = () -> false;

    /** Returns whether the host is known to be down. Returns false if that cannot be told. */
    boolean reportsDown() throws InterruptedException;

    /** Tells the user that a read is waiting for the host, and why. */
    default void showWait(String line) {}

    /** Returns whether the host is known to have accepted logins at this address and port, so that neither is mistyped. */
    default boolean knowsEndpoint() {
        return false;
    }
}
