package io.skep.plans.backends.remote;

import io.skep.plans.apply.Pace;
import java.time.Duration;
import java.time.Instant;

/** A real-time clock that shortens every pause to a few milliseconds, so that tests retry quickly. */
public final class EagerPace implements Pace {
    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public void pause(Duration duration) throws InterruptedException {
        Thread.sleep(Duration.ofMillis(5));
    }
}
