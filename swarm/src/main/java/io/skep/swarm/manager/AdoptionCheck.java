package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineReader;
import java.util.Optional;

/**
 * Checks for importing or moving an object that already exists in the swarm. Swarm objects cannot be renamed, so the
 * object must have the name that its resource address implies.
 */
public final class AdoptionCheck {

    private AdoptionCheck() {}

    /** Looks up an object's ID by its name. */
    @FunctionalInterface
    public interface Ids {
        /** Returns the ID, or empty if no object has this name. */
        Optional<String> of(EngineReader manager, String name) throws RemoteException, InterruptedException;
    }

    /**
     * Finds the object and refreshes it through its resource type, as if its ID were already in the state.
     *
     * @param typed the ID or name that the user gave
     * @param output the name of the output that holds the ID
     */
    public static Observed of(ResourceType type, ReadContext window, RefreshTarget target, String typed, String output, Ids ids)
            throws InterruptedException {
        return switch (Managers.find(window)) {
            case Managers.Found.Gone() -> new Observed.Absent();
            case Managers.Found.Silent(String why, var _) -> new Observed.Unreachable(why);
            case Managers.Found.Reached reached -> {
                String name = ObjectNames.docker(target.address());
                try {
                    Optional<String> id = ids.of(reached.engine(), name);
                    if (id.isEmpty()) {
                        yield new Observed.Absent();
                    } else if (!typed.equals(name) && !typed.equals(id.get())) {
                        yield new Observed.Foreign("the object named " + name + " in the swarm has the ID " + id.get());
                    }
                    Entries outputs = Entries.NONE
                            .with(output, Values.text(id.get()))
                            .with(OwnerLabels.TAKEN_UP, Values.bool(true));
                    yield type.look(window, new RefreshTarget(target.address(), target.wanted(), Optional.empty(), outputs));
                } catch (RemoteException error) {
                    yield new Observed.Unreachable(ErrorText.of(error));
                }
            }
        };
    }

    /**
     * Returns why a resource cannot move to another address, or empty if it can. Its name in the swarm is derived from
     * its address.
     */
    public static Optional<String> bound(Address from, Address to) {
        return ObjectNames.docker(from).equals(ObjectNames.docker(to))
                ? Optional.empty()
                : Optional.of("its name in the swarm is " + ObjectNames.docker(from) + ", and swarm objects cannot be renamed");
    }
}
