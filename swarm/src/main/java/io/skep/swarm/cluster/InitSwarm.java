package io.skep.swarm.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.network.HostLinks;
import io.skep.plans.network.LocalPools;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.manager.SwarmDirectory;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.network.DefaultIngress;
import io.skep.swarm.network.OverlayMtu;
import io.skep.swarm.network.host.GatewayBridge;
import io.skep.swarm.network.host.GossipPort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Initializes the swarm on its first manager and labels it as owned by this state.
 *
 * @param host the host to initialize the swarm on
 * @param spec the spec of the swarm, with what {@link NewSwarmNetwork} adds
 * @param nodeSpec the addresses from the first manager's spec, if it sets any
 */
public record InitSwarm(
        Address address,
        Address host,
        Entries spec,
        @JsonProperty("node") Entries nodeSpec) implements ClusterStep.OnHost, Step.Harmless {

    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);

    @Override
    public String title() {
        return "Initialize the swarm on " + host.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, host);
        Membership before = Membership.of(engine);
        // A host that is a manager, or is becoming one, may be left from an interrupted run of this
        // step. The check of the labels below tells whether its swarm belongs to this state.
        if (before.isInactive()) {
            initialize(context, engine, before.localPools());
        } else if (before.isLocked() && Cluster.id(context).isPresent()) {
            throw new RemoteException(Autolock.lockedMessage(host), /* retryable= */ false)
                    .advising(Autolock.UNLOCK_STEPS);
        } else if (!before.isManager() && !before.state().equals(Membership.PENDING)) {
            throw alreadyInSwarmError(
                    context, before, "is already in a swarm (" + before.state() + ") " + before.error());
        }
        Membership membership = context.poll(
                LEADER_TIMEOUT,
                host.label() + ": the new swarm did not elect a leader",
                () -> Membership.of(engine),
                current -> current.isManager()
                        && !current.isLeaderless()
                        && !current.cluster().isRotatingRoot(),
                Membership::describe);
        Optional<String> foreignReason =
                OwnerLabels.unmanagedReason(membership.cluster().labels(), context.ownership());
        if (foreignReason.isPresent()) {
            throw alreadyInSwarmError(context, membership, "is already in a swarm, and " + foreignReason.get());
        }
        StoredUnlockKey.update(context, SwarmSpec.of(context.resolve(spec)), engine::unlockKey);
        Optional<Integer> mtu = OverlayMtu.recordedIn(membership.cluster().labels());
        if (mtu.isPresent()) {
            context.note("overlay networks get the MTU of the link between the nodes, " + mtu.get());
            DefaultIngress.fit(context, engine, mtu.get());
        }
        return Cluster.outputs(membership, host);
    }

    private void initialize(ApplyContext context, EngineApi engine, LocalPools localPools)
            throws RemoteException, InterruptedException {
        GossipPort.requireFree(context, host);
        Entries desired = context.resolve(spec);
        NodeAddresses addresses = NodeAddresses.of(context, host, nodeSpec);
        NewSwarmNetwork network = NewSwarmNetwork.read(context, host, desired);
        checkRoutes(network.first(), SwarmSpec.of(desired).defaultAddrPool().require());
        Entries fitted = network.withFreePool(context, desired, localPools);
        ObjectNode request = SwarmDocument.initRequest(fitted, addresses.forInit(network.first()), context.ownership());
        OverlayMtu.record(request.withObjectProperty("Spec"), network.mtu(addresses.overlayAddress()));
        new GatewayBridge(context, engine, network.first(), localPools)
                .fit(addresses.overlayAddress(), NewSwarmNetwork.overlayRanges(fitted));
        engine.post(ApiPath.to("/swarm/init"), request);
        context.progress("The swarm advertises " + addresses.advertise());
    }

    private RemoteException alreadyInSwarmError(ApplyContext context, Membership membership, String reason)
            throws RemoteException, InterruptedException {
        return new RemoteException(host.label() + " " + reason.strip(), /* retryable= */ false)
                .advising(SwarmDirectory.stepsToLeave(context, host, membership));
    }

    /** Fails if an address pool overlaps one of the host's routes. The pools cannot be changed after initialization. */
    private void checkRoutes(HostLinks network, List<String> pools) throws RemoteException {
        for (HostLinks.Route route : network.routes()) {
            for (String pool : pools) {
                if (route.isInMainTable()
                        && HostLinks.isNetwork(route.destination())
                        && Cidr.parseIpv4(pool)
                                .filter(route.destination()::overlaps)
                                .isPresent()) {
                    throw new RemoteException(
                            host.label() + ": default_addr_pool " + pool
                                    + " overlaps the host's route to " + route.destination() + " (" + route.line()
                                    + "). Nodes would no longer reach that network, and the pool cannot"
                                    + " be changed after the swarm is initialized. Choose another pool",
                            /* retryable= */ false);
                }
            }
        }
    }
}
