package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates a network unless a managed one already exists. During a replacement, the old
 * (<em>deposed</em>) network may still use the plain name, and the new network's name then gets a
 * suffix.
 */
public record CreateNetwork(Address address, Entries spec) implements ObjectStep {

    private static final Duration ALLOCATION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    @Override
    public String title() {
        return "Create network " + dockerName();
    }

    /**
     * The step may remove a network: the default ingress network, to make way for a custom one, or
     * the new network, if the swarm allocates no addresses for it.
     */
    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.RemovesObject(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        if (NetworkSpec.of(desired).ingress().is(true)) {
            removeDefaultIngress(context);
        }
        return Managers.execute(context, manager -> create(manager, context, desired));
    }

    private Entries create(EngineApi manager, ApplyContext context, Entries desired)
            throws RemoteException, InterruptedException {
        Entries stored = context.outputs(address);
        Optional<SwarmNetwork> existing = Networks.find(manager, context, address, stored);
        if (existing.isEmpty()) {
            ObjectNode request = NetworkDocument.createRequest(address, desired, context.ownership());
            if (SwarmNetwork.named(manager, dockerName()).isPresent()) {
                request.put("Name", SuccessorNames.suffixed(address, ObjectOutputs.deposedIds(context, address)));
            }
            if (NetworkSpec.of(desired).leavesMtuOpen()) {
                int mtu = OverlayMtu.forNewNetwork(context);
                OverlayMtu.limit(request, mtu);
                OverlayMtu.record(request, mtu);
            }
            manager.post(ApiPath.to("/networks/create"), request);
            existing = Networks.find(manager, context, address, stored);
        }
        SwarmNetwork network = existing.orElseThrow(() -> new RemoteException(
                manager.host() + ": network " + dockerName() + " was not found after it was created",
                /* retryable= */ true));
        // A network with config_from cannot have ownership labels. Accept it as skep's own if its
        // config_from matches. No other tool can have created it, because skep refuses to apply a
        // plan if an unmanaged network has the name.
        boolean isOwnUnlabeled = network.cannotBeLabeled()
                && NetworkSpec.of(desired).configFrom().is(network.configFrom());
        Optional<String> foreignReason =
                isOwnUnlabeled ? Optional.empty() : Networks.foreignReason(context, address, stored, network);
        if (foreignReason.isPresent()) {
            throw new RemoteException(
                    "Network " + dockerName() + " already exists in the swarm, but "
                            + foreignReason.get() + ". Choose a different name, or remove it with `docker network rm "
                            + dockerName() + "`",
                    /* retryable= */ false);
        }
        return awaitAllocation(manager, context, network).managedOutputs();
    }

    /**
     * Waits until the swarm has allocated the network's addresses, and removes the network on timeout. A swarm accepts
     * a network first and allocates addresses later. It reports a failed allocation only in its log, and the network
     * never gets a driver.
     */
    @RequiresEffect(Effect.RemovesObject.class)
    private SwarmNetwork awaitAllocation(EngineApi manager, ApplyContext context, SwarmNetwork created)
            throws RemoteException, InterruptedException {
        Backoff backoff = context.backoff(ALLOCATION_TIMEOUT, POLL_INTERVAL);
        SwarmNetwork network = created;
        while (!network.isAllocated()) {
            if (!backoff.awaitNext()) {
                manager.delete(created.apiPath());
                throw new RemoteException(
                        "The swarm did not allocate addresses for network " + dockerName()
                                + ", so skep removed the network. Its subnet may already be in use."
                                + " Docker Engine 27 to 29 also allocate no IPv6 subnets."
                                + " To see the cause, run `journalctl -u docker | grep 'Failed allocation'` on the leader",
                        /* retryable= */ false);
            }
            network = SwarmNetwork.find(manager, created.id()).orElse(created);
        }
        return network;
    }

    /**
     * Removes the default ingress network, if it exists, so that a custom one can be created. The engine allows this
     * only while no service publishes a port through the routing mesh.
     */
    private void removeDefaultIngress(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> removedId = Managers.execute(context, manager -> {
            Optional<SwarmNetwork> existing = SwarmNetwork.ingress(manager);
            if (existing.isEmpty()
                    || OwnerLabels.address(existing.get().labels()).equals(address.toString())) {
                return Optional.empty();
            }
            if (!OwnerLabels.address(existing.get().labels()).isEmpty()) {
                throw new RemoteException(
                        "Network " + existing.get().name()
                                + " is already the ingress network, and a swarm can have only one. Remove the ingress attribute from "
                                + address,
                        /* retryable= */ false);
            }
            NetworkRemover.delete(manager, existing.get().id(), /* detached= */ true);
            return Optional.of(existing.get().id());
        });
        if (removedId.isPresent()) {
            NetworkRemover.awaitRemovalOnNodes(context, "ingress", removedId.get());
        }
    }
}
