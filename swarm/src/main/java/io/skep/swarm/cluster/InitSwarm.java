package io.skep.swarm.cluster;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import java.time.Duration;
import java.util.Optional;

/**
 * Begins the swarm on its first manager, marked as ours.
 *
 * @param host where it begins
 * @param spec of the swarm
 * @param node the first manager's addresses, where its spec names any
 */
public record InitSwarm(Address address, Address host, Entries spec, Entries node) implements Step {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return "Begin the swarm on " + ObjectNames.shown(host);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.act(world, host);
        Membership before = Membership.of(engine);
        if (before.inactive()) {
            Entries wanted = world.resolve(spec);
            NodeAddresses addresses = NodeAddresses.of(world, host, node);
            PoolRoutes.check(world, host, wanted);
            engine.post(ApiPath.to("/swarm/init"), SwarmDocument.init(wanted, addresses, world.ownership()));
            world.say("The swarm advertises " + addresses.advertise());
        } else if (before.locked() && Cluster.id(world).isPresent()) {
            throw new RemoteException(Autolock.advice(host), false);
        } else if (!before.manager() && !before.state().equals(Membership.PENDING)) {
            throw taken("is in a swarm already (" + before.state() + ") " + before.trouble());
        }
        Membership membership = world.poll(
                LIMIT,
                ObjectNames.shown(host) + ": the swarm it began has no leader",
                () -> Optional.of(Membership.of(engine))
                        .filter(now -> now.manager() && !now.leaderless() && !SwarmCa.changing(now.cluster())));
        Optional<String> foreign =
                OwnerLabels.foreign(membership.cluster().path("Spec").path("Labels"), world.ownership());
        if (foreign.isPresent()) {
            throw taken("is in a swarm already and " + foreign.get());
        }
        return Cluster.outputs(membership, host);
    }

    private RemoteException taken(String why) {
        return new RemoteException(
                ObjectNames.shown(host) + " " + why.strip()
                        + "; make it leave (docker swarm leave --force) or take it out of the topology",
                false);
    }
}
