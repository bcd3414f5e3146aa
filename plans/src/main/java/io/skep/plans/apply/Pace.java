package io.skep.plans.apply;

import java.time.Duration;
import java.time.Instant;

/** A clock that can also sleep. Tests replace it so that they do not have to wait. Thread-safe. */
public interface Pace {

    /** Returns the current time. */
    Instant now();

    /** Sleeps for the given duration. */
    void pause(Duration duration) throws InterruptedException;

    /** Returns an implementation backed by the system clock. */
    static Pace real() {
        return new Pace() {
            @Override
            public Instant now() {
                return Instant.now();
            }

            @Override
            public void pause(Duration duration) throws InterruptedException {
                Thread.sleep(duration);
            }
        };
    }
}
