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
 * Validates the import or move of an object that already exists in the swarm. Swarm objects cannot be renamed, so the
 * object must have the name that its resource address implies.
 */
public final class AdoptionCheck {

    private AdoptionCheck() {}

    /** Looks up an object's ID by its name. */
    @FunctionalInterface
    public interface IdLookup {
        /** Returns the ID, or empty if no object has this name. */
        Optional<String> findId(EngineReader manager, String name) throws RemoteException, InterruptedException;
    }

    /**
     * Finds the object and refreshes it through its resource type, as if its ID were already in the state.
     *
     * @param idOrName the ID or name that the user gave
     * @param idOutput the name of the output that holds the ID
     */
    public static Observed readForImport(
            ResourceType type,
            ReadContext context,
            RefreshTarget target,
            String idOrName,
            String idOutput,
            IdLookup lookup)
            throws InterruptedException {
        return switch (Managers.find(context)) {
            case Managers.SearchResult.NoSwarm() -> new Observed.Absent();
            case Managers.SearchResult.Unavailable unavailable -> unavailable.observed();
            case Managers.SearchResult.Reached reached -> {
                String name = ObjectNames.dockerName(target.address());
                try {
                    Optional<String> id = lookup.findId(reached.engine(), name);
                    if (id.isEmpty()) {
                        yield new Observed.Absent();
                    } else if (!idOrName.equals(name) && !idOrName.equals(id.get())) {
                        yield new Observed.Foreign("the object named " + name + " in the swarm has the ID " + id.get());
                    }
                    Entries outputs = Entries.NONE
                            .with(idOutput, Values.text(id.get()))
                            .with(OwnerLabels.IMPORTED, Values.bool(true));
                    yield type.read(
                            context, new RefreshTarget(target.address(), target.desired(), Optional.empty(), outputs));
                } catch (RemoteException e) {
                    yield new Observed.Unreachable(ErrorText.of(e));
                }
            }
        };
    }

    /**
     * Returns why a resource cannot move to another address, or empty if it can. Its name in the swarm is derived from
     * its address.
     */
    public static Optional<String> moveRefusal(Address from, Address to) {
        return ObjectNames.dockerName(from).equals(ObjectNames.dockerName(to))
                ? Optional.empty()
                : Optional.of("its name in the swarm is " + ObjectNames.dockerName(from)
                        + ", and swarm objects cannot be renamed");
    }
}
