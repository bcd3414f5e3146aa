package io.skep.swarm.legacy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.HostEngines;
import java.util.Locale;
import java.util.Optional;

/**
 * Removes a container of a legacy swarm from a host, where it is ours. What the legacy swarm has placed on the host stays and goes on.
 *
 * @param part {@code manager} or {@code agent}
 */
public record RemoveLegacyContainer(Address address, String part) implements Step {

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Remove " + kind().container() + " from " + address.label();
    }

    /** Which of the two. */
    public LegacyRole kind() {
        return LegacyRole.valueOf(part.toUpperCase(Locale.ROOT));
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.act(world, address);
        Optional<LegacyContainer> there = LegacyContainers.of(engine, kind(), world.outputs(address));
        if (there.isEmpty()) {
            return Entries.NONE;
        }
        Optional<String> foreign =
                LegacyContainers.foreign(there.get(), kind(), world.ownership(), world.outputs(address));
        if (foreign.isPresent()) {
            world.say(there.get().name() + " on " + engine.host() + " stays: " + foreign.get());
            return Entries.NONE;
        }
        remove(engine, there.get());
        return Entries.NONE;
    }

    /** With the volume without a name that its image has it make. */
    static void remove(EngineApi engine, LegacyContainer container) throws RemoteException, InterruptedException {
        engine.delete(LegacyContainers.route(container).with("force", "true").with("v", "true"));
    }
}
