package io.skep.plans.testing;

import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * How a test waits. A timeout names what was awaited, and the last value or error. An {@link AssertionError} or
 * {@link IOException} means "not yet", and any other exception ends the wait.
 */
public record Await(String expectation, Duration limit, Duration interval) {

    /** Code that fails until the wait is over. */
    public interface Assertion {
        void run() throws Exception;
    }

    /** Returns a wait of up to two minutes for something, such as "all nodes are ready". */
    public static Await that(String expectation) {
        return new Await(expectation, Duration.ofMinutes(2), Duration.ofMillis(500));
    }

    public Await within(Duration newLimit) {
        return new Await(expectation, newLimit, interval);
    }

    /** Returns this wait with a short interval, for a probe that costs little. */
    public Await eagerly() {
        return new Await(expectation, limit, Duration.ofMillis(20));
    }

    /** Returns the probe's first value that meets the condition. */
    public <T> T until(Callable<T> probe, Predicate<? super T> condition) throws InterruptedException {
        Backoff backoff = RetryPolicy.ofTimeout(limit, interval).start();
        while (true) {
            try {
                T value = probe.call();
                if (condition.test(value)) {
                    return value;
                }
                throw new AssertionError("the last value was " + value);
            } catch (AssertionError | IOException notYet) {
                if (!backoff.awaitNext()) {
                    throw failure("Timed out after " + limit.toSeconds() + " s", notYet);
                }
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                throw failure("Failed", e);
            }
        }
    }

    public void untilAsserted(Assertion assertion) throws InterruptedException {
        until(
                () -> {
                    assertion.run();
                    return true;
                },
                _ -> true);
    }

    private AssertionError failure(String outcome, Throwable last) {
        String reason = last instanceof AssertionError ? last.getMessage() : last.toString();
        return new AssertionError(outcome + " waiting until " + expectation + ": " + reason, last);
    }
}
