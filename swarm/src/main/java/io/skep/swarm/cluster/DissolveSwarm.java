package io.skep.swarm.cluster;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.LossKind;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.AbandonedSwarm;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.SwarmOutputs;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Dissolves a swarm that removing the nodes has not ended, and clears the swarm's outputs.
 *
 * <p>Normally the swarm ends when its last node leaves. But if a run initialized the swarm and was
 * interrupted before it stored the first node, the state has no node to remove. This step then
 * makes the first manager leave. It changes no host if that manager has already left, is gone, or
 * belongs to another swarm.
 */
public record DissolveSwarm(Address address) implements ClusterStep {

    /** Clears the outputs, so that a swarm initialized later is not looked up by this swarm's ID. */
    static final Entries NO_SWARM = AbandonedSwarm.CLEARED.overlaidWith(Entries.of(
            Map.of(Cluster.ID, Value.NOTHING, Cluster.CA_DIGEST, Value.NOTHING, Cluster.FIRST_MANAGER, Value.NOTHING)));

    @Override
    public String title() {
        return "Dissolve the swarm";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.ErasesData(address, LossKind.SWARM));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        dissolve(context);
        new StoredUnlockKey(context.dataDirectory()).write("");
        return NO_SWARM;
    }

    private void dissolve(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<Address> host = SwarmOutputs.of(context.outputs(address)).initializedOn();
        if (host.isEmpty() || context.observed(host.get()) instanceof Observed.Absent) {
            return;
        }
        Optional<Membership> membership = Membership.beforeLeaving(context, host.get());
        if (membership.isPresent() && isOwnedSwarm(context, membership.get())) {
            leave(HostEngines.api(context, host.get()), host.get());
        }
    }

    private boolean isOwnedSwarm(ApplyContext context, Membership membership) {
        return membership.isManager()
                && Cluster.id(context).filter(membership.clusterId()::equals).isPresent()
                && OwnerLabels.unmanagedReason(
                                membership.cluster().labels(),
                                context.ownership(),
                                context.outputs(address),
                                Cluster.ID,
                                membership.clusterId())
                        .isEmpty();
    }

    @RequiresEffect(Effect.ErasesData.class)
    private static void leave(EngineApi engine, Address host) throws RemoteException, InterruptedException {
        int nodeCount = engine.nodes().size();
        int serviceCount = SwarmService.list(engine).size();
        if (nodeCount > 1 || serviceCount > 0) {
            throw new RemoteException(
                    "Cannot dissolve the swarm on " + host.label() + ": it still has " + nodeCount
                            + " nodes and " + serviceCount
                            + " services. Remove them first with `docker node rm` and `docker service rm`",
                    /* retryable= */ false);
        }
        engine.leaveSwarm(/* force= */ true);
    }
}
