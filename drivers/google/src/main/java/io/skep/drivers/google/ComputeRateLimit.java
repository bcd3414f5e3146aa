package io.skep.drivers.google;

import io.skep.plans.apply.Pace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Keeps all requests to one project within Compute Engine's rate quotas. Thread-safe.
 *
 * <p>Google counts requests per minute and does not say when the quota refills, so a rejection makes every thread wait
 * for a full minute.
 */
final class ComputeRateLimit {

    /** The default quota of most groups of methods is 1,500. The rest is left to the project's other clients. */
    static final int REQUESTS_PER_MINUTE = 1_200;

    private static final Duration WINDOW = Duration.ofMinutes(1);

    private final Pace clock;
    /** When the latest requests were or will be sent, oldest first. */
    private final Deque<Instant> slots = new ArrayDeque<>();

    private Instant resumeAt = Instant.MIN;

    ComputeRateLimit(Pace clock) {
        this.clock = clock;
    }

    /** Waits until a request may be sent. */
    void acquire(Consumer<String> progress) throws InterruptedException {
        Duration wait = reserveSlot();
        if (wait.toSeconds() > 0) {
            progress.accept("Waiting " + wait.toSeconds() + "s for the rate limit of Compute Engine");
        }
        if (wait.isPositive()) {
            clock.pause(wait);
        }
    }

    /** Holds back all requests until the quota has refilled. */
    synchronized void recordRejection() {
        resumeAt = clock.now().plus(WINDOW);
    }

    private synchronized Duration reserveSlot() {
        Instant now = clock.now();
        Instant slot = latest(now, resumeAt);
        if (slots.size() == REQUESTS_PER_MINUTE) {
            slot = latest(slot, slots.removeFirst().plus(WINDOW));
        }
        slots.addLast(slot);
        return Duration.between(now, slot);
    }

    private static Instant latest(Instant first, Instant second) {
        return first.isAfter(second) ? first : second;
    }
}
