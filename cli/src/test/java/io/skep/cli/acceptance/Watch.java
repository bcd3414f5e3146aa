package io.skep.cli.acceptance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Polls a value in the background while a test runs, and records each value that differs from the previous one. A
 * failed poll is recorded and polling continues, because the target may be briefly unavailable.
 */
final class Watch<T> implements AutoCloseable {

    private final List<T> observed = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private volatile boolean over;

    private Watch(Duration pause, Callable<T> look) {
        Thread.ofVirtual().start(() -> {
            while (!over) {
                lookOnce(look);
                try {
                    Thread.sleep(pause);
                } catch (InterruptedException stopped) {
                    return;
                }
            }
        });
    }

    /** Starts polling. */
    static <T> Watch<T> every(Duration pause, Callable<T> look) {
        return new Watch<>(pause, look);
    }

    private void lookOnce(Callable<T> look) {
        try {
            T now = look.call();
            synchronized (observed) {
                if (observed.isEmpty() || !observed.getLast().equals(now)) {
                    observed.add(now);
                }
            }
        } catch (Exception | AssertionError failure) {
            synchronized (observed) {
                failures.add(failure);
            }
        }
    }

    /** Returns the values so far, without consecutive duplicates. */
    List<T> seen() {
        synchronized (observed) {
            return List.copyOf(observed);
        }
    }

    /** Returns the failures of all polls so far. */
    List<Throwable> failures() {
        synchronized (observed) {
            return List.copyOf(failures);
        }
    }

    /** Stops polling after the current poll, if any. */
    @Override
    public void close() {
        over = true;
    }
}
