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
 * Initializes the swarm on its first manager and labels it as owned by this state.
 *
 * @param host the host to initialize the swarm on
 * @param spec the spec of the swarm
 * @param node the addresses from the first manager's spec, if it sets any
 */
public record InitSwarm(Address address, Address host, Entries spec, Entries node) implements Step {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return "Initialize the swarm on " + ObjectNames.shown(host);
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
            throw taken("is already in a swarm (" + before.state() + ") " + before.trouble());
        }
        Membership membership = world.poll(
                LIMIT,
                ObjectNames.shown(host) + ": the new swarm did not elect a leader",
                () -> Optional.of(Membership.of(engine))
                        .filter(now -> now.manager() && !now.leaderless() && !SwarmCa.changing(now.cluster())));
        Optional<String> foreign =
                OwnerLabels.foreign(membership.cluster().path("Spec").path("Labels"), world.ownership());
        if (foreign.isPresent()) {
            throw taken("is already in a swarm, and " + foreign.get());
        }
        return Cluster.outputs(membership, host);
    }

    private RemoteException taken(String why) {
        return new RemoteException(
                ObjectNames.shown(host) + " " + why.strip() + ". Run `docker swarm leave --force` on the host, or remove the host from the topology",
                false);
    }
}
