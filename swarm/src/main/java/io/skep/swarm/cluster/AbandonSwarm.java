package io.skep.swarm.cluster;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.LossKind;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.AbandonedSwarm;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.node.membership.LeaveSwarm;
import java.util.List;
import java.util.Optional;

/**
 * Records the swarm as an {@link AbandonedSwarm}, for a destroy that deletes all of the swarm's
 * machines. The machines may then be deleted in any order, without regard to the quorum. This step
 * itself changes no host.
 */
public record AbandonSwarm(Address address) implements ClusterStep {

    @Override
    public String title() {
        return "End the swarm with its machines";
    }

    /**
     * Counts as the loss of the swarm, because the step cannot be undone, although later steps
     * delete the machines.
     */
    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.ErasesData(address, LossKind.SWARM));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> id = Cluster.id(context);
        if (id.isEmpty()) {
            return Entries.NONE;
        }
        if (!Managers.hasNoSwarm(context)) {
            Managers.execute(context, manager -> requireOnlyOwn(context, manager));
        }
        List<Address> hosts =
                context.outputs(Kinds.NODE).keySet().stream().map(Address::host).toList();
        return DissolveSwarm.NO_SWARM.overlaidWith(new AbandonedSwarm(id.get(), hosts).toOutputs());
    }

    /**
     * Fails if the swarm has a service or a node that this state does not manage. The result has no
     * meaning.
     */
    private static boolean requireOnlyOwn(ApplyContext context, EngineApi manager)
            throws RemoteException, InterruptedException {
        LeaveSwarm.requireOnlyManagedServices(context, manager);
        if (SwarmTeardown.hasOtherNodes(context, manager)) {
            throw new RemoteException(
                            "Cannot end the swarm: a node has joined it since the plan was made",
                            /* retryable= */ false)
                    .advising(NextStep.manual("Run the command again, which removes the nodes one at a time."));
        }
        return true;
    }
}
