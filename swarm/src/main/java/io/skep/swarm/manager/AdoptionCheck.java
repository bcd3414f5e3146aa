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

/** Taking up what is in the swarm already: a swarm keeps names, so it must bear the one that its address gives. */
public final class AdoptionCheck {

    private AdoptionCheck() {}

    /** Finds the id of the object of a name. */
    @FunctionalInterface
    public interface Ids {
        /** The id; empty where there is no such object. */
        Optional<String> of(EngineReader manager, String name) throws RemoteException, InterruptedException;
    }

    /**
     * What a type's own look finds once the id is recorded.
     *
     * @param typed the id or the name that the user typed
     * @param output the output that holds the id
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
                        yield new Observed.Foreign("what is called " + name + " in the swarm has the id " + id.get());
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

    /** Why something cannot go on under another address: its name in the swarm comes from it. */
    public static Optional<String> bound(Address from, Address to) {
        return ObjectNames.docker(from).equals(ObjectNames.docker(to))
                ? Optional.empty()
                : Optional.of("its name in the swarm is " + ObjectNames.docker(from) + " and cannot be changed");
    }
}
