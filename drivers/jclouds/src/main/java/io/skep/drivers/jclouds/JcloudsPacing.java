package io.skep.drivers.jclouds;

import io.skep.drivers.support.Waiting;
import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Decides when the driver may query one cloud: how often it polls, and how long a rate limit pauses it. Thread-safe. */
final class JcloudsPacing {
    /** jclouds passes no context to its retry handlers, but runs them on the calling thread. */
    private static final ThreadLocal<Consumer<String>> PROGRESS = ThreadLocal.withInitial(() -> _ -> {});

    private final Waiting waiting;
    private final AtomicReference<Instant> resumeAt = new AtomicReference<>(Instant.EPOCH);

    JcloudsPacing(InstantSource clock, RetryPolicy.Sleeper sleeper) {
        this.waiting = new Waiting(clock, sleeper);
    }

    /** Runs a call, and reports its waits for a rate limit to {@code progress}. */
    static <T> T reportingTo(Consumer<String> progress, ApiCall<T> call) throws RemoteException, InterruptedException {
        PROGRESS.set(progress);
        try {
            return call.call();
        } finally {
            PROGRESS.remove();
        }
    }

    /** Starts waiting up to 20 minutes for a machine. */
    Backoff startPolling() {
        return waiting.start(RetryPolicy.ofAttempts(240, Duration.ofSeconds(5)));
    }

    void pauseFor(Duration wait) {
        resumeAt.accumulateAndGet(
                waiting.clock().instant().plus(wait), (first, second) -> first.isAfter(second) ? first : second);
    }

    /** Waits until the latest pause is over, whichever thread began it. */
    void awaitResume() throws InterruptedException {
        Duration wait = Duration.between(waiting.clock().instant(), resumeAt.get());
        if (wait.isPositive()) {
            PROGRESS.get()
                    .accept("Waiting " + Math.ceilDiv(wait.toMillis(), 1000) + "s for the rate limit of the cloud");
            waiting.sleeper().sleep(wait);
        }
    }
}
