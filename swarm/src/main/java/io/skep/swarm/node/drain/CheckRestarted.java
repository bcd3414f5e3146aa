package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import java.util.List;

/**
 * Makes the checks of {@link CheckUpgraded} after {@code skep restart}, before the next host's turn.
 *
 * @param observe how long to wait before checking a second time; empty to check only once
 */
public record CheckRestarted(Address address, String observe) implements ClusterStep, Step.Interruptible {
    @Override
    public String title() {
        return "Check the services after the restart of " + address.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.ReturnsNode(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        return new CheckUpgraded(address, observe)
                .verify(context, ". No further host is restarted. Run `skep status` to see why, and fix the problem");
    }
}
