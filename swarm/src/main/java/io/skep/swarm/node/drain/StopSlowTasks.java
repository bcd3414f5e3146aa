package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.service.task.GracePeriods;
import java.util.List;

/**
 * Gives tasks their long grace periods before a command reboots or stops a host that it does not drain. It may leave an active node
 * paused, as {@link GracePeriods#stopSlowTasks} explains.
 */
public record StopSlowTasks(Address address) implements ClusterStep, Step.Interruptible {

    @Override
    public String title() {
        return "Stop the tasks with a long grace period on " + address.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.UpdatesNode(address), new Effect.InterruptsNode(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        GracePeriods.stopSlowTasks(context, address, NodeDocument.requiredId(context, address));
        return Entries.NONE;
    }
}
