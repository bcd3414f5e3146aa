package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads a host's swarm membership just before skep makes the host leave the swarm. The read waits for a temporarily
 * unreachable host, because no later step makes a skipped host leave.
 */
public final class LeaveCheck {

    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(90);

    private LeaveCheck() {}

    /**
     * Returns the host's swarm membership, waiting for the host if it was running when the plan was created. If the
     * host does not respond, prints a message and returns empty.
     */
    public static Optional<Membership> readMembership(ApplyContext context, Address host) throws InterruptedException {
        Duration timeout = isExpectedToRespond(context, host) ? RECONNECT_TIMEOUT : Duration.ZERO;
        try {
            return Optional.of(context.poll(
                    timeout,
                    host.label() + ": the host did not respond",
                    () -> Optional.of(Membership.of(HostEngines.reader(context, host)))));
        } catch (RemoteException e) {
            context.progress(
                    host.label() + " is unreachable, so skep cannot make it leave the swarm: " + ErrorText.of(e));
            return Optional.empty();
        }
    }

    private static boolean isExpectedToRespond(ApplyContext context, Address host) {
        boolean engineStopped = context.observed(host.engine()) instanceof Observed.Present engine
                && !Values.boolOf(engine.values(), "running").orElse(true);
        return context.observed(host) instanceof Observed.Present
                && !context.observed(host).isStopped()
                && !engineStopped;
    }
}
