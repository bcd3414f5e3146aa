package io.skep.drivers.vm;

import io.skep.drivers.Site;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import java.time.Duration;

/** Waits for a virtual machine whose power button was pressed. */
public final class ShutdownWait {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private ShutdownWait() {}

    /** Returns whether the machine shut down in time. If not, tells the user that the caller forces it off. */
    public static boolean await(Site site, String host, RetryPolicy.Probe<Boolean, RemoteException> isOff)
            throws RemoteException, InterruptedException {
        site.say("Shutting down host " + host);
        boolean off = RetryPolicy.ofTimeout(TimeLimits.scale(TIMEOUT), Duration.ofSeconds(1))
                .await(isOff);
        if (!off) {
            site.say("Host " + host + " did not shut down " + TimeLimits.within(TIMEOUT) + ". Forcing it off");
        }
        return off;
    }
}
