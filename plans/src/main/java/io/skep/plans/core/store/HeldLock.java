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

/** A lock that this process took. It says regularly that it is at work, and tells whether another took the lock over. */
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
            StateLockedException lost = new StateLockedException("This run was not heard of for so long that another took the lock on the state in "
                    + shelf.place()
                    + " over, or somebody broke it. Nothing more was written and no further step is begun."
                    + " Look at what the other run does, then run plan again.");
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

    /** A disk that is full for a moment must not end an apply: as long as nobody took the lock over, nothing is lost. */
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

    /** Ends the lock by removing it together with everything else on the shelf. */
    void closeAndClear() {
        end(shelf::clear);
    }

    private void end(Runnable release) {
        ended.countDown();
        try (gate) {
            heart.join();
            release.run();
        } catch (InterruptedException _) {
            // The gate opens all the same, and this process no longer counts as a holder once it ends.
            Thread.currentThread().interrupt();
        }
    }
}
