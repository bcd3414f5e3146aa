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

    private static final int DIGITS = 8;
    private static final Duration ALLOCATION = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(300);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Create network " + ObjectNames.docker(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Entries wanted = world.resolve(spec);
        if (Values.boolOf(wanted, "ingress").orElse(false)) {
            Ingress.makeWay(world, address);
        }
        return Managers.act(world, manager -> create(manager, world, wanted));
    }

    private Entries create(EngineApi manager, ApplyContext world, Entries wanted)
            throws RemoteException, InterruptedException {
        RefreshTarget unrecorded = new RefreshTarget(address, Optional.empty(), Optional.empty(), world.outputs(address));
        Optional<ObjectNode> there = Networks.of(manager, world, unrecorded);
        if (there.isEmpty()) {
            ObjectNode document = NetworkDocument.create(address, wanted, world.ownership());
            if (NetworkDocument.find(manager, ObjectNames.docker(address)).isPresent()) {
                document.put("Name", another(document));
            }
            manager.post(ApiPath.to("/networks/create"), document);
            there = Networks.of(manager, world, unrecorded);
        }
        ObjectNode network = there.orElseThrow(() -> new RemoteException(
                manager.host() + ": network " + ObjectNames.docker(address) + " was not found after it was created", true));
        Optional<String> foreign = takenAs(wanted, network)
                ? Optional.empty()
                : Networks.foreign(world, address, world.outputs(address), network);
        if (foreign.isPresent()) {
            throw new RemoteException(
                    "Network " + ObjectNames.docker(address) + " already exists in the swarm, but " + foreign.get() + ". Choose a different name, or remove it with `docker network rm " + ObjectNames.docker(address) + "`",
                    false);
        }
        return NetworkDocument.ownOutputs(allocated(manager, world, network), Entries.NONE);
    }

    /**
     * Waits until the swarm has allocated the network's addresses, and removes the network on timeout. A swarm accepts
     * a network first and allocates addresses later. It reports a failed allocation only in its log, and the network
     * never gets a driver.
     */
    private ObjectNode allocated(EngineApi manager, ApplyContext world, ObjectNode made)
            throws RemoteException, InterruptedException {
        ApiPath route = ApiPath.to("/networks", made.path("Id").asString(""));
        Backoff backoff = world.backoff(ALLOCATION, PAUSE);
        ObjectNode network = made;
        while (network.path("Driver").asString("").isEmpty()) {
            if (!backoff.awaitNext()) {
                manager.delete(route);
                throw new RemoteException(
                        "The swarm did not allocate addresses for network " + ObjectNames.docker(address) + ", so skep removed the network. Its subnet may already be in use." + " Docker Engine 28.5 also does not accept IPv6 subnets." + " To see the cause, run `journalctl -u docker | grep 'Failed allocation'` on the leader",
                        false);
            }
            network = manager.object(route);
        }
        return network;
    }

    /**
     * Returns whether a network is the unlabeled {@code config_from} network that this step creates. It cannot belong
     * to anyone else, because a plan is not applied if an unmanaged network has the name.
     */
    private static boolean takenAs(Entries wanted, ObjectNode network) {
        return NetworkDocument.takes(wanted)
                && OwnerLabels.unmarked(network.path("Labels"))
                && Values.textOf(wanted, NetworkDocument.CONFIG_FROM)
                        .equals(Optional.of(NetworkDocument.from(network)));
    }

    /**
     * Returns the name to use while a deposed network exists. The suffix is a hash of the request, so every retry uses
     * the same name.
     */
    private String another(ObjectNode document) {
        String digest = Sha256.hex(EngineJson.write(document).getBytes(StandardCharsets.UTF_8));
        return ObjectNames.docker(address) + "-" + digest.substring(0, DIGITS);
    }
}
