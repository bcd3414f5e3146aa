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
 * Has a container of a legacy swarm run on a host as a spec asks for it. One of ours that is otherwise goes first, since engines cannot
 * change what a container is told; one that is nobody's of ours is never touched.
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
            // Before the one that runs goes.
            LegacyImage.provide(world, engine, document.image());
        }
        if (there.isPresent() && !stays) {
            world.say("Made anew, since " + String.join("; ", unlike));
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
                    engine.host() + ": a container " + there.name() + " is there already: " + foreign.get()
                            + ". Take it up with an import block or skep adopt, or remove it (docker rm -f "
                            + there.name()
                            + ")",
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

    /** A program that does not like what it is told ends at once, and is started again for ever. */
    private void goesOn(ApplyContext world, EngineApi engine, String id) throws RemoteException, InterruptedException {
        for (int look = 0; look < LOOKS; look++) {
            world.pause(PAUSE);
            Optional<LegacyContainer> now =
                    engine.find(ApiPath.to("/containers", id, "json")).flatMap(LegacyContainer::of);
            if (now.filter(LegacyContainer::running).isEmpty()) {
                throw new RemoteException(
                        engine.host() + ": " + kind().container() + " does not go on running (exit code "
                                + now.map(LegacyContainer::failed).orElse(0) + "). Type there: docker logs "
                                + kind().container(),
                        false);
            }
        }
    }
}
