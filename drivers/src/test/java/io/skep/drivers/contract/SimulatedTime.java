package io.skep.drivers.contract;

import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** A clock that only sleeping advances, so that tests of waits take no time. Thread-safe. */
public final class SimulatedTime implements InstantSource, RetryPolicy.Sleeper {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private Duration slept = Duration.ZERO;

    @Override
    public synchronized Instant instant() {
        return START.plus(slept);
    }

    @Override
    public synchronized void sleep(Duration duration) {
        slept = slept.plus(duration);
    }

    public synchronized Duration slept() {
        return slept;
    }
}
