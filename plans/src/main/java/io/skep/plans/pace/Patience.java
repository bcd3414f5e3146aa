package io.skep.plans.pace;

import java.time.Duration;

/** How long a connection is worth waiting for. */
public sealed interface Patience {

    /**
     * The host should be running, so it gets one attempt. If it keeps out a command's first connection although it has
     * worked before, it gets a quiet pause and one more.
     *
     * @param hasWorked whether the caller knows that this port has worked, as the state does
     */
    record Brief(boolean hasWorked) implements Patience {}

    /**
     * The host may be booting. If it has worked before and keeps skep out, the wait does not end before a quiet pause.
     *
     * @param timeout the limit, before {@link io.skep.plans.retry.TimeLimits} scales it
     */
    record Until(Duration timeout) implements Patience {}

    /**
     * Another connection to the host is open, so the host runs.
     *
     * @param within the time by which the last attempt must begin
     */
    record Alongside(Duration within) implements Patience {
        /** Leaves the time to confirm a change that the host undoes after a minute. */
        public static final Alongside IN_TRIAL = new Alongside(Duration.ofSeconds(45));

        /** Allows for every pause. */
        public static final Alongside UNHURRIED = new Alongside(Duration.ofMinutes(3));
    }
}
