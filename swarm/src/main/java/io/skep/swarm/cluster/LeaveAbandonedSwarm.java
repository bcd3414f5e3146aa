package io.skep.swarm.cluster;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.AbandonedSwarm;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.node.model.NodeIdentity;
import java.util.List;
import java.util.Optional;

/** Forces a host that outlived an interrupted destroy to leave the {@link AbandonedSwarm}, if it is still a member. */
public record LeaveAbandonedSwarm(Address address, Address host) implements ClusterStep.OnHost {

    @Override
    public String title() {
        return "Make " + host.label() + " leave the swarm that was being destroyed";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.EndsMembership(host.node()));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> abandoned = AbandonedSwarm.stored(context).map(AbandonedSwarm::id);
        Optional<String> clusterId =
                NodeIdentity.read(host, context.connect(host)).map(NodeIdentity::clusterId);
        if (abandoned.isPresent() && clusterId.equals(abandoned)) {
            HostEngines.api(context, host).leaveSwarm(true);
        }
        return Entries.NONE;
    }
}
