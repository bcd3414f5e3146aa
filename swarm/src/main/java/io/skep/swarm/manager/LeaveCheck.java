package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import java.time.Duration;
import java.util.Optional;

/** The last question to a host before it is made to leave a swarm. Once it has been passed over nothing would make it leave any more. */
public final class LeaveCheck {

    private static final Duration RETURN = Duration.ofSeconds(90);

    private LeaveCheck() {}

    /** What the host says of its place in a swarm. One that was running when the plan was made is waited for; empty, and told, where it stays silent. */
    public static Optional<Membership> membership(ApplyContext world, Address host) throws InterruptedException {
        Duration limit = expectedToAnswer(world, host) ? RETURN : Duration.ZERO;
        try {
            return Optional.of(world.poll(
                    limit,
                    host.label() + ": it did not answer",
                    () -> Optional.of(Membership.of(HostEngines.look(world, host)))));
        } catch (RemoteException silent) {
            world.say(host.label() + " does not answer and cannot be asked to leave: " + ErrorText.of(silent));
            return Optional.empty();
        }
    }

    private static boolean expectedToAnswer(ApplyContext world, Address host) {
        boolean engineOff = world.seen(host.as("engine")) instanceof Observed.Present engine
                && !Values.boolOf(engine.values(), "running").orElse(true);
        return world.seen(host) instanceof Observed.Present && !world.seen(host).stopped() && !engineOff;
    }
}
