package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Managers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates a network unless a managed one already exists. The name gets a suffix if a deposed network still uses the
 * plain name.
 */
public record CreateNetwork(Address address, Entries spec) implements Step {

    private static final int SUFFIX_LENGTH = 8;
    private static final Duration ALLOCATION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Create network " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        if (Values.boolOf(desired, "ingress").orElse(false)) {
            Ingress.removeDefault(context, address);
        }
        return Managers.execute(context, manager -> create(manager, context, desired));
    }

    private Entries create(EngineApi manager, ApplyContext context, Entries desired)
            throws RemoteException, InterruptedException {
        RefreshTarget lookupTarget =
                new RefreshTarget(address, Optional.empty(), Optional.empty(), context.outputs(address));
        Optional<ObjectNode> existing = Networks.find(manager, context, lookupTarget);
        if (existing.isEmpty()) {
            ObjectNode request = NetworkDocument.createRequest(address, desired, context.ownership());
            if (NetworkDocument.find(manager, ObjectNames.dockerName(address)).isPresent()) {
                request.put("Name", suffixedName(request));
            }
            manager.post(ApiPath.to("/networks/create"), request);
            existing = Networks.find(manager, context, lookupTarget);
        }
        ObjectNode network = existing.orElseThrow(() -> new RemoteException(
                manager.host() + ": network " + ObjectNames.dockerName(address) + " was not found after it was created",
                true));
        Optional<String> foreignReason = isOwnUnlabeledNetwork(desired, network)
                ? Optional.empty()
                : Networks.foreignReason(context, address, context.outputs(address), network);
        if (foreignReason.isPresent()) {
            throw new RemoteException(
                    "Network " + ObjectNames.dockerName(address) + " already exists in the swarm, but "
                            + foreignReason.get() + ". Choose a different name, or remove it with `docker network rm "
                            + ObjectNames.dockerName(address) + "`",
                    false);
        }
        return NetworkDocument.managedOutputs(awaitAllocation(manager, context, network), Entries.NONE);
    }

    /**
     * Waits until the swarm has allocated the network's addresses, and removes the network on timeout. A swarm accepts
     * a network first and allocates addresses later. It reports a failed allocation only in its log, and the network
     * never gets a driver.
     */
    private ObjectNode awaitAllocation(EngineApi manager, ApplyContext context, ObjectNode created)
            throws RemoteException, InterruptedException {
        ApiPath path = ApiPath.to("/networks", created.path("Id").asString(""));
        Backoff backoff = context.backoff(ALLOCATION_TIMEOUT, POLL_INTERVAL);
        ObjectNode network = created;
        while (network.path("Driver").asString("").isEmpty()) {
            if (!backoff.awaitNext()) {
                manager.delete(path);
                throw new RemoteException(
                        "The swarm did not allocate addresses for network " + ObjectNames.dockerName(address)
                                + ", so skep removed the network. Its subnet may already be in use."
                                + " Docker Engine 28.5 also does not accept IPv6 subnets."
                                + " To see the cause, run `journalctl -u docker | grep 'Failed allocation'` on the leader",
                        false);
            }
            network = manager.getObject(path);
        }
        return network;
    }

    /**
     * Returns whether a network is the unlabeled {@code config_from} network that this step creates. No other tool can
     * have created it, because skep refuses to apply a plan if an unmanaged network has the name.
     */
    private static boolean isOwnUnlabeledNetwork(Entries desired, ObjectNode network) {
        return NetworkDocument.usesConfigFrom(desired)
                && OwnerLabels.hasNoOwner(network.path("Labels"))
                && Values.textOf(desired, NetworkDocument.CONFIG_FROM)
                        .equals(Optional.of(NetworkDocument.configFrom(network)));
    }

    /**
     * Returns the name to use while a deposed network exists. The suffix is a hash of the request, so every retry uses
     * the same name.
     */
    private String suffixedName(ObjectNode request) {
        String digest = Sha256.hex(EngineJson.write(request).getBytes(StandardCharsets.UTF_8));
        return ObjectNames.dockerName(address) + "-" + digest.substring(0, SUFFIX_LENGTH);
    }
}
