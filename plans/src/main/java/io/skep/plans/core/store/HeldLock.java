package io.skep.plans.core.store;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.state.LockRecord;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A state lock that this process holds. It writes heartbeats in the background and detects when another process takes
 * the lock over.
 */
final class HeldLock implements StateLock, LockFence {
    private static final int HEARTBEATS_PER_LEASE = 4;

    private final Backend backend;
    private final LockRecord record;
    private final Backend.ProcessLock processLock;
    private final Pace clock;
    private final CountDownLatch released = new CountDownLatch(1);
    private final Thread heartbeatThread;
    private volatile Optional<RuntimeException> heartbeatFailure = Optional.empty();

    HeldLock(Backend backend, LockRecord record, Backend.ProcessLock processLock, Pace clock) {
        this.backend = backend;
        this.record = record;
        this.processLock = processLock;
        this.clock = clock;
        this.heartbeatThread = Thread.ofPlatform().daemon().name("heartbeat").start(this::runHeartbeatLoop);
    }

    String operation() {
        return record.operation();
    }

    @Override
    public void checkHeld() {
        if (backend.exists(ObjectName.LOCK.of(record.token() + 1))
                || !backend.exists(ObjectName.LOCK.of(record.token()))) {
            StateLockedException lost = new StateLockedException(
                    "This run lost the lock on the state in " + backend.location()
                            + ": its lease expired and another run took over, or the lock was force-unlocked."
                            + " Nothing more was written, and no more steps will start.",
                    NextStep.manual("Check what the other run is doing."),
                    NextStep.skep("plan"));
            heartbeatFailure.ifPresent(lost::addSuppressed);
            throw lost;
        }
    }

    private void runHeartbeatLoop() {
        Duration interval = record.leaseDuration().dividedBy(HEARTBEATS_PER_LEASE);
        try {
            while (!released.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
                writeHeartbeat();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Writes a heartbeat, and only records a failure instead of throwing it. A briefly full disk must not abort an
     * apply, and a missed heartbeat matters only if another process takes over the lock.
     */
    private void writeHeartbeat() {
        try {
            backend.put(
                    ObjectName.HEARTBEAT.of(record.token()),
                    clock.now().toString().getBytes(StandardCharsets.UTF_8));
            heartbeatFailure = Optional.empty();
        } catch (UncheckedIOException | StateLockedException e) {
            heartbeatFailure = Optional.of(e);
        }
    }

    @Override
    public void close() {
        stopAndRelease(() -> backend.createNonDurable(ObjectName.RELEASED.of(record.token()), new byte[0]));
    }

    /** Releases the lock by removing it together with every other object in the backend. */
    void closeAndClear() {
        stopAndRelease(backend::clear);
    }

    private void stopAndRelease(Runnable release) {
        released.countDown();
        try (processLock) {
            heartbeatThread.join();
            release.run();
        } catch (InterruptedException _) {
            // The process lock is still released, and the lease can be taken over once this process ends.
            Thread.currentThread().interrupt();
        }
    }
}
