package io.skep.plans.core.store;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.state.LockRecord;
import io.skep.plans.core.state.StateLock;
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
    private static final int BEATS_IN_A_LEASE = 4;

    private final Backend shelf;
    private final LockRecord record;
    private final Backend.Gate gate;
    private final Pace pace;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread heart;
    private volatile Optional<RuntimeException> unheard = Optional.empty();

    HeldLock(Backend shelf, LockRecord record, Backend.Gate gate, Pace pace) {
        this.shelf = shelf;
        this.record = record;
        this.gate = gate;
        this.pace = pace;
        this.heart = Thread.ofPlatform().daemon().name("heartbeat").start(this::beat);
    }

    String operation() {
        return record.operation();
    }

    @Override
    public void mustHold() {
        if (shelf.has(ObjectName.LOCK.of(record.token() + 1)) || !shelf.has(ObjectName.LOCK.of(record.token()))) {
            StateLockedException lost = new StateLockedException("This run lost the lock on the state in " + shelf.place() + ": its lease expired and another run took over, or the lock was force-unlocked." + " Nothing more was written, and no more steps will start." + " Check what the other run is doing, then run `skep plan` again.");
            unheard.ifPresent(lost::addSuppressed);
            throw lost;
        }
    }

    private void beat() {
        Duration pause = record.leaseLength().dividedBy(BEATS_IN_A_LEASE);
        try {
            while (!ended.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                sayThatItIsAtWork();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Writes a heartbeat and tolerates a failure. A briefly full disk must not abort an apply, and nothing is lost
     * unless another process takes the lock over.
     */
    private void sayThatItIsAtWork() {
        try {
            shelf.put(ObjectName.BEAT.of(record.token()), pace.now().toString().getBytes(StandardCharsets.UTF_8));
            unheard = Optional.empty();
        } catch (UncheckedIOException | StateLockedException failed) {
            unheard = Optional.of(failed);
        }
    }

    @Override
    public void close() {
        end(() -> shelf.claim(ObjectName.FREE.of(record.token()), new byte[0]));
    }

    /** Releases the lock by removing it together with every other object in the backend. */
    void closeAndClear() {
        end(shelf::clear);
    }

    private void end(Runnable release) {
        ended.countDown();
        try (gate) {
            heart.join();
            release.run();
        } catch (InterruptedException _) {
            // The process lock is still released, and the lease can be taken over once this process ends.
            Thread.currentThread().interrupt();
        }
    }
}
