package io.skep.swarm.legacy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.HostEngines;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Ensures that a legacy Swarm container is running on a host as the spec describes. An owned container that differs is
 * recreated, because the engine cannot change a container's command. A container that this topology does not own is
 * never modified.
 *
 * @param part {@code manager} or {@code agent}
 */
public record RunLegacyContainer(Address address, Entries spec, String part) implements Step {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int LOOKS = 3;

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Run " + kind().container() + " on " + address.label();
    }

    private LegacyRole kind() {
        return LegacyRole.valueOf(part.toUpperCase(Locale.ROOT));
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.act(world, address);
        Entries wanted = world.resolve(spec);
        ContainerDocument document =
                ContainerDocument.of(kind(), wanted, AdvertiseAddress.of(world, address.as("host"), wanted));
        Optional<LegacyContainer> there = LegacyContainers.of(engine, kind(), world.outputs(address));
        List<String> unlike = there.isEmpty() ? List.of() : unlike(world, engine, document, there.get());
        boolean stays = there.isPresent() && unlike.isEmpty();
        if (!stays) {
            // Pull the image before removing the running container.
            LegacyImage.provide(world, engine, document.image());
        }
        if (there.isPresent() && !stays) {
            world.say("Recreating the container because " + String.join("; ", unlike));
            RemoveLegacyContainer.remove(engine, there.get());
        }
        String id = stays ? there.get().id() : create(world, engine, document);
        if (!stays || !there.get().running()) {
            engine.post(ApiPath.to("/containers", id, "start"));
            goesOn(world, engine, id);
        }
        Entries outputs = Entries.NONE.with(kind().output(), Values.text(id));
        return kind() == LegacyRole.MANAGER
                ? outputs.with("endpoint", Values.text(LegacyRefresher.endpoint(document.told())))
                : outputs;
    }

    private List<String> unlike(ApplyContext world, EngineApi engine, ContainerDocument document, LegacyContainer there)
            throws RemoteException {
        Optional<String> foreign = LegacyContainers.foreign(there, kind(), world.ownership(), world.outputs(address));
        if (foreign.isPresent()) {
            throw new RemoteException(
                    engine.host() + ": container " + there.name() + " already exists: " + foreign.get() + ". Adopt it with an import block or `skep adopt`, or run `docker rm -f " + there.name() + "` to remove it",
                    false);
        }
        return document.unlike(there);
    }

    private String create(ApplyContext world, EngineApi engine, ContainerDocument document)
            throws RemoteException, InterruptedException {
        return engine.post(
                        ApiPath.to("/containers/create").with("name", kind().container()),
                        document.create(world.ownership(), address))
                .path("Id")
                .asString("");
    }

    /**
     * Fails unless the container stays running. Given invalid arguments, Swarm exits immediately and the engine
     * restarts it forever.
     */
    private void goesOn(ApplyContext world, EngineApi engine, String id) throws RemoteException, InterruptedException {
        for (int look = 0; look < LOOKS; look++) {
            world.pause(PAUSE);
            Optional<LegacyContainer> now =
                    engine.find(ApiPath.to("/containers", id, "json")).flatMap(LegacyContainer::of);
            if (now.filter(LegacyContainer::running).isEmpty()) {
                throw new RemoteException(
                        engine.host() + ": " + kind().container() + " stopped right after starting (exit code " + now.map(LegacyContainer::failed).orElse(0) + "). On that host, run: docker logs " + kind().container(),
                        false);
            }
        }
    }
}
