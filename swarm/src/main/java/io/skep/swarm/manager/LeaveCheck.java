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
 * Reads a host's membership one last time before the host is made to leave a swarm. If the host is skipped at this
 * point, no later step makes it leave.
 */
public final class LeaveCheck {

    private static final Duration RETURN = Duration.ofSeconds(90);

    private LeaveCheck() {}

    /**
     * Returns the host's swarm membership, waiting for the host if it was running when the plan was created. If the
     * host does not respond, prints a message and returns empty.
     */
    public static Optional<Membership> membership(ApplyContext world, Address host) throws InterruptedException {
        Duration limit = expectedToAnswer(world, host) ? RETURN : Duration.ZERO;
        try {
            return Optional.of(world.poll(
                    limit,
                    host.label() + ": the host did not respond",
                    () -> Optional.of(Membership.of(HostEngines.look(world, host)))));
        } catch (RemoteException silent) {
            world.say(host.label() + " is unreachable, so skep cannot make it leave the swarm: " + ErrorText.of(silent));
            return Optional.empty();
        }
    }

    private static boolean expectedToAnswer(ApplyContext world, Address host) {
        boolean engineOff = world.seen(host.as("engine")) instanceof Observed.Present engine
                && !Values.boolOf(engine.values(), "running").orElse(true);
        return world.seen(host) instanceof Observed.Present && !world.seen(host).stopped() && !engineOff;
    }
}
