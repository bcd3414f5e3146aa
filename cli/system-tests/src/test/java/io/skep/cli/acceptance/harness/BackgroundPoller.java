package io.skep.cli.acceptance.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Polls a value in the background while a test runs, and records each value that differs from the previous one. A
 * failed poll is recorded and polling continues, because the target may be briefly unavailable.
 */
public final class BackgroundPoller<T> implements AutoCloseable {

    private final List<T> observed = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private volatile boolean closed;

    private BackgroundPoller(Duration interval, Callable<T> probe) {
        Thread.ofVirtual().start(() -> {
            while (!closed) {
                pollOnce(probe);
                try {
                    Thread.sleep(interval);
                } catch (InterruptedException e) {
                    return;
                }
            }
        });
    }

    /** Starts polling. */
    public static <T> BackgroundPoller<T> every(Duration interval, Callable<T> probe) {
        return new BackgroundPoller<>(interval, probe);
    }

    private void pollOnce(Callable<T> probe) {
        try {
            T value = probe.call();
            synchronized (observed) {
                if (observed.isEmpty() || !observed.getLast().equals(value)) {
                    observed.add(value);
                }
            }
        } catch (Exception | AssertionError failure) {
            synchronized (observed) {
                failures.add(failure);
            }
        }
    }

    /** Returns the values so far, without consecutive duplicates. */
    public List<T> values() {
        synchronized (observed) {
            return List.copyOf(observed);
        }
    }

    /** Returns the failures of all polls so far. */
    public List<Throwable> failures() {
        synchronized (observed) {
            return List.copyOf(failures);
        }
    }

    /** Stops polling after the current poll, if any. */
    @Override
    public void close() {
        closed = true;
    }
}
