package io.skep.plans.retry;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Defines how often an operation is attempted, and how long to wait between attempts. The first attempt is always made.
 *
 * @param timeout the time after which no further attempt is scheduled; a running attempt is never canceled
 * @param delay the wait after the first attempt
 * @param multiplier the factor by which the delay grows after each attempt
 */
public record RetryPolicy(int maxAttempts, Optional<Duration> timeout, Duration delay, int multiplier) {

    /** An operation that is called once for each attempt. */
    public interface Probe<T, E extends Exception> {
        T run() throws E, InterruptedException;
    }

    /** Waits, on the real clock or a simulated one. */
    public interface Sleeper {
        void sleep(Duration duration) throws InterruptedException;
    }

    /** Returns a policy that is limited by the number of attempts. */
    public static RetryPolicy ofAttempts(int maxAttempts, Duration delay) {
        return new RetryPolicy(maxAttempts, Optional.empty(), delay, 1);
    }

    /** Returns a policy that is limited by time. */
    public static RetryPolicy ofTimeout(Duration timeout, Duration delay) {
        return new RetryPolicy(Integer.MAX_VALUE, Optional.of(timeout), delay, 1);
    }

    /** Returns this policy with a delay that doubles after each attempt. */
    public RetryPolicy exponential() {
        return new RetryPolicy(maxAttempts, timeout, delay, 2);
    }

    /** Starts a series of attempts in real time. Changes to the system's date do not affect the timeout. */
    public Backoff start() {
        return start(() -> Instant.EPOCH.plusNanos(System.nanoTime()), Thread::sleep);
    }

    /** Starts a series of attempts on the given clock. */
    public Backoff start(InstantSource clock, Sleeper sleeper) {
        return new Backoff(this, clock, sleeper);
    }

    /** Returns the probe's first result, or empty if the attempts run out. An exception ends the polling. */
    public <T, E extends Exception> Optional<T> poll(Probe<Optional<T>, E> probe) throws E, InterruptedException {
        return last(probe, Optional::isPresent);
    }

    /** Returns the first value that is the awaited one, or else the last, for the caller to report. */
    public <T, E extends Exception> T last(Probe<T, E> probe, Predicate<T> awaited) throws E, InterruptedException {
        Backoff backoff = start();
        T value = probe.run();
        while (!awaited.test(value) && backoff.awaitNext()) {
            value = probe.run();
        }
        return value;
    }

    /** Returns whether the condition became true before the attempts ran out. An exception ends the polling. */
    public <E extends Exception> boolean await(Probe<Boolean, E> condition) throws E, InterruptedException {
        return last(condition, met -> met);
    }
}
