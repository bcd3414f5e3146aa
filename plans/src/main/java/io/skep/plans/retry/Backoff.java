package io.skep.plans.retry;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** One series of attempts under a {@link RetryPolicy}. Not thread-safe. */
public final class Backoff {

    private final RetryPolicy policy;
    private final InstantSource clock;
    private final RetryPolicy.Sleeper sleeper;
    private final Optional<Instant> deadline;
    private Duration delay;
    private int attempt = 1;
    private int halvings;

    Backoff(RetryPolicy policy, InstantSource clock, RetryPolicy.Sleeper sleeper) {
        this.policy = policy;
        this.clock = clock;
        this.sleeper = sleeper;
        this.deadline = policy.timeout().map(timeout -> clock.instant().plus(timeout));
        this.delay = policy.delay();
    }

    /** Halves the first wait this many times, the second once less, and so on, for conditions that often hold soon. */
    public Backoff startingFaster(int halvings) {
        this.halvings = halvings;
        return this;
    }

    /** Returns the number of the current attempt, starting at 1. */
    public int attempt() {
        return attempt;
    }

    /** Returns whether the current attempt is the last. */
    public boolean isExhausted() {
        return attempt >= policy.maxAttempts()
                || (deadline.isPresent() && clock.instant().isAfter(deadline.get()));
    }

    /** Waits until the next attempt is due and returns true, or returns false at once if no attempt is left. */
    public boolean awaitNext() throws InterruptedException {
        if (isExhausted()) {
            return false;
        }
        sleeper.sleep(delay.dividedBy(1L << Math.max(0, halvings - attempt + 1)));
        delay = delay.multipliedBy(policy.multiplier());
        attempt++;
        return true;
    }
}
