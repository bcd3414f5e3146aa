package io.skep.swarm.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.manager.SwarmDirectory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Initializes the swarm on its first manager and labels it as owned by this state.
 *
 * @param host the host to initialize the swarm on
 * @param spec the spec of the swarm
 * @param nodeSpec the addresses from the first manager's spec, if it sets any
 */
public record InitSwarm(
        Address address,
        Address host,
        Entries spec,
        @JsonProperty("node") Entries nodeSpec) implements ClusterStep.OnHost, Step.Harmless {

    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);
    private static final Command SHOW_ROUTES = Command.readOnly("ip", "-4", "route", "show");

    @Override
    public String title() {
        return "Initialize the swarm on " + host.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, host);
        Membership before = Membership.of(engine);
        if (before.isInactive()) {
            Entries desired = context.resolve(spec);
            NodeAddresses addresses = NodeAddresses.of(context, host, nodeSpec);
            checkRoutes(context, SwarmSpec.of(desired).defaultAddrPool().require());
            engine.post(ApiPath.to("/swarm/init"), SwarmDocument.initRequest(desired, addresses, context.ownership()));
            context.progress("The swarm advertises " + addresses.advertise());
        } else if (before.isLocked() && Cluster.id(context).isPresent()) {
            throw new RemoteException(Autolock.lockedMessage(host), false).advising(Autolock.UNLOCK_STEPS);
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
        return Cluster.outputs(membership, host);
    }

    private RemoteException alreadyInSwarmError(ApplyContext context, Membership membership, String reason)
            throws RemoteException, InterruptedException {
        return new RemoteException(host.label() + " " + reason.strip(), false)
                .advising(SwarmDirectory.stepsToLeave(context, host, membership));
    }

    /** Fails if an address pool overlaps one of the host's routes. The pools cannot be changed after initialization. */
    private void checkRoutes(ApplyContext context, List<String> pools) throws RemoteException, InterruptedException {
        if (pools.isEmpty()) {
            return;
        }
        CommandResult routes = context.connectReadOnly(host).query(SHOW_ROUTES);
        for (String line : routes.stdout().lines().toList()) {
            String destination = line.strip().split("\\s+", 2)[0];
            Optional<Cidr> route = Cidr.parseIpv4(destination);
            for (String pool : pools) {
                if (route.isPresent()
                        && Cidr.parseIpv4(pool).filter(route.get()::overlaps).isPresent()) {
                    throw new RemoteException(
                            host.label() + ": default_addr_pool " + pool
                                    + " overlaps the host's route to " + destination + " (" + line.strip()
                                    + "). Nodes would no longer reach that network, and the pool cannot"
                                    + " be changed after the swarm is initialized. Choose another pool",
                            false);
                }
            }
        }
    }
}
