package io.skep.plans.core.store;

/** Stops a process from writing after it has lost the state lock, for example while it was suspended. */
@FunctionalInterface
public interface LockFence {

    /** The fence for callers that run without the lock. It never throws. */
    LockFence NONE = () -> {};

    /**
     * Checks that this process still holds the lock.
     *
     * @throws io.skep.plans.failure.StateLockedException if another process has taken it over
     */
    void checkHeld();
}
