package io.skep.drivers.openstack;

import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.time.InstantSource;

/** The clock on which the driver waits, and how long it waits for the cloud. */
record OpenStackTiming(InstantSource clock, RetryPolicy.Sleeper sleeper) {
    static final OpenStackTiming REAL = new OpenStackTiming(InstantSource.system(), Thread::sleep);

    /** Starts waiting for a server to change its state. */
    Backoff stateChange() {
        return RetryPolicy.ofAttempts(300, Duration.ofSeconds(3)).start(clock, sleeper);
    }

    /** Starts waiting for reads to show a resource that may just have been created. */
    Backoff visibility() {
        return RetryPolicy.ofAttempts(6, Duration.ofSeconds(1)).exponential().start(clock, sleeper);
    }
}
