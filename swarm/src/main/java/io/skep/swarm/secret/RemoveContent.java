package io.skep.swarm.secret;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Removes every version of a secret or config, that is, every object labeled with the resource's address. */
public record RemoveContent(Address address) implements Step {

    /**
     * Allows time for a service that was just updated to the new version, because its failure action may still roll it
     * back.
     */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Remove " + address.kind() + " " + ObjectNames.docker(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        return removed(world, address, Optional.empty());
    }

    /** Removes every version of a secret or config except the one with the ID to keep. */
    static Entries removed(ApplyContext world, Address address, Optional<String> kept)
            throws RemoteException, InterruptedException {
        if (Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        return world.poll(
                LIMIT,
                "The " + address.kind() + " " + ObjectNames.docker(address) + " is still in use",
                () -> Managers.once(world, manager -> remove(manager, world, address, kept)));
    }

    private static Optional<Entries> remove(EngineApi manager, ApplyContext world, Address address, Optional<String> kept)
            throws RemoteException, InterruptedException {
        ContentKind sort = ContentKind.of(address);
        for (ObjectNode each : Contents.ours(manager, address, world)) {
            String id = Contents.id(each);
            if (kept.filter(id::equals).isEmpty()) {
                try {
                    manager.delete(sort.one(id));
                } catch (EngineError error) {
                    throw error.words().contains("in use") ? new RemoteException(ErrorText.of(error), true, error) : error;
                }
            }
        }
        return Optional.of(Entries.NONE);
    }
}
