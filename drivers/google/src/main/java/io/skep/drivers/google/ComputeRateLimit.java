package io.skep.drivers.google;

import io.skep.plans.apply.Pace;
import io.skep.plans.http.RequestBudget;
import java.time.Duration;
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
    private final RequestBudget budget;

    ComputeRateLimit(Pace clock) {
        this.clock = clock;
        this.budget = new RequestBudget("Compute Engine", REQUESTS_PER_MINUTE, WINDOW, clock::now, clock::pause);
    }

    /** Waits until a request may be sent. */
    void acquire(Consumer<String> progress) throws InterruptedException {
        Duration wait = budget.reserveSlot();
        if (wait.toSeconds() > 0) {
            progress.accept("Waiting " + wait.toSeconds() + "s for the rate limit of Compute Engine");
        }
        if (wait.isPositive()) {
            clock.pause(wait);
        }
    }

    /** Holds back all requests until the quota has refilled. */
    void recordRejection() {
        budget.pauseFor(WINDOW);
    }
}
