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

/** Makes a network, unless ours is there already; under a name with a suffix while a former one still has its name. */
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
                manager.host() + ": the network " + ObjectNames.docker(address) + " it just made is not there", true));
        Optional<String> foreign = takenAs(wanted, network)
                ? Optional.empty()
                : Networks.foreign(world, address, world.outputs(address), network);
        if (foreign.isPresent()) {
            throw new RemoteException(
                    "A network " + ObjectNames.docker(address) + " is in the swarm already: " + foreign.get()
                            + ". Name yours otherwise, or remove it (docker network rm " + ObjectNames.docker(address) + ")",
                    false);
        }
        return NetworkDocument.ownOutputs(allocated(manager, world, network), Entries.NONE);
    }

    /** A swarm takes a network first and gives it addresses later; where it cannot, it tells only its log, and the network never has a driver. */
    private ObjectNode allocated(EngineApi manager, ApplyContext world, ObjectNode made)
            throws RemoteException, InterruptedException {
        ApiPath route = ApiPath.to("/networks", made.path("Id").asString(""));
        Backoff backoff = world.backoff(ALLOCATION, PAUSE);
        ObjectNode network = made;
        while (network.path("Driver").asString("").isEmpty()) {
            if (!backoff.awaitNext()) {
                manager.delete(route);
                throw new RemoteException(
                        "The swarm gives network " + ObjectNames.docker(address)
                                + " no addresses, so it was removed again. Its subnet may be in use; and engine 28.5 takes none of IPv6."
                                + " To see why, type on the leader: journalctl -u docker | grep 'Failed allocation'",
                        false);
            }
            network = manager.object(route);
        }
        return network;
    }

    /** Whether it is one without marks that this act makes: a plan is not carried out where somebody else's has the name. */
    private static boolean takenAs(Entries wanted, ObjectNode network) {
        return NetworkDocument.takes(wanted)
                && OwnerLabels.unmarked(network.path("Labels"))
                && Values.textOf(wanted, NetworkDocument.CONFIG_FROM)
                        .equals(Optional.of(NetworkDocument.from(network)));
    }

    /** The name beside a former one: by what it is asked to be, so that it is the same whenever it is tried again. */
    private String another(ObjectNode document) {
        String digest = Sha256.hex(EngineJson.write(document).getBytes(StandardCharsets.UTF_8));
        return ObjectNames.docker(address) + "-" + digest.substring(0, DIGITS);
    }
}
