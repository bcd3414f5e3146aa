package io.skep.drivers.support;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;

/** How a cloud driver waits, on the real clock or a simulated one. Thread-safe. */
public record Waiting(InstantSource clock, RetryPolicy.Sleeper sleeper) {
    public static final Waiting REAL = new Waiting(InstantSource.system(), Thread::sleep);

    /** Waits about half a minute for reads to show a resource that may just have been created. */
    public static final RetryPolicy VISIBILITY =
            RetryPolicy.ofAttempts(6, Duration.ofSeconds(1)).exponential();

    /** A request to a cloud API. */
    public interface ApiCall<T> {
        T call() throws RemoteException, InterruptedException;
    }

    public Backoff start(RetryPolicy policy) {
        return policy.start(clock, sleeper);
    }

    /** Returns the probe's first result, or empty if the attempts run out. An exception ends the polling. */
    public <T> Optional<T> poll(RetryPolicy policy, ApiCall<Optional<T>> probe)
            throws RemoteException, InterruptedException {
        return last(policy, probe, Optional::isPresent);
    }

    /** Returns the first value that is the awaited one, or else the last, for the caller to report. */
    public <T> T last(RetryPolicy policy, ApiCall<T> probe, Predicate<T> awaited)
            throws RemoteException, InterruptedException {
        Backoff backoff = start(policy);
        T value = probe.call();
        while (!awaited.test(value) && backoff.awaitNext()) {
            value = probe.call();
        }
        return value;
    }

    /**
     * Returns the resource that {@code find} returns, or else creates it. If the outcome of that request is unknown, waits
     * for the resource to appear before it lets the caller try again.
     */
    public <T> T findOrCreate(RetryPolicy visibility, ApiCall<Optional<T>> find, ApiCall<T> create)
            throws RemoteException, InterruptedException {
        Optional<T> existing = find.call();
        if (existing.isPresent()) {
            return existing.get();
        }
        try {
            return create.call();
        } catch (RemoteException e) {
            if (!e.isOutcomeUnknown()) {
                throw e;
            }
            return poll(visibility, find).orElseThrow(() -> e);
        }
    }
}
