package io.skep.plans.core.store;

/** Tells a process that lost its lock while it stood still that it may write no more. */
@FunctionalInterface
public interface LockFence {

    /** For whoever renounced the lock. */
    LockFence NONE = () -> {};

    /** Fails with {@link io.skep.plans.failure.StateLockedException} where another took the lock over since. */
    void mustHold();
}
