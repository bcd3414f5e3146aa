package io.skep.drivers.digitalocean;

import io.skep.plans.http.RequestBudget;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.time.InstantSource;

/** The clock of one account's requests: their rate limit, and the waits between polls. Thread-safe. */
record DigitalOceanPacing(RequestBudget budget, InstantSource clock, RetryPolicy.Sleeper sleeper) {

    /** DigitalOcean allows 250. The rest is left for other users of the token. */
    private static final int REQUESTS_PER_MINUTE = 240;
    /** Ten hosts that are created at once poll 120 times a minute, which is half of the budget. */
    private static final RetryPolicy OPERATION = RetryPolicy.ofAttempts(180, Duration.ofSeconds(5));

    private static final RetryPolicy VISIBILITY =
            RetryPolicy.ofAttempts(5, Duration.ofSeconds(1)).exponential();

    static DigitalOceanPacing on(InstantSource clock, RetryPolicy.Sleeper sleeper) {
        return new DigitalOceanPacing(
                new RequestBudget("DigitalOcean", REQUESTS_PER_MINUTE, Duration.ofMinutes(1), clock, sleeper),
                clock,
                sleeper);
    }

    /** Starts waiting for an operation on a Droplet. */
    Backoff forOperation() {
        return OPERATION.start(clock, sleeper);
    }

    /** Starts waiting for a new resource to appear in reads. */
    Backoff forVisibility() {
        return VISIBILITY.start(clock, sleeper);
    }
}
