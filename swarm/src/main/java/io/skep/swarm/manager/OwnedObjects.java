package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** The objects in a swarm that bear skep's marks. */
public final class OwnedObjects {
    private OwnedObjects() {}

    /**
     * Those of a list, none where there is no swarm; a swarm whose managers do not answer is a failure, for it may hold some.
     *
     * @param route lists all objects of one kind
     * @param owned what one of them is in our marks
     */
    public static List<OwnedResource> in(ReadContext window, ApiPath route, Function<ObjectNode, Optional<OwnedResource>> owned)
            throws RemoteException, InterruptedException {
        return switch (Managers.find(window)) {
            case Managers.Found.Gone() -> List.of();
            case Managers.Found.Silent(String why, var _) -> throw new RemoteException(why, true);
            case Managers.Found.Reached reached -> {
                List<OwnedResource> ours = new ArrayList<>();
                for (ObjectNode object : reached.engine().list(route)) {
                    owned.apply(object).ifPresent(ours::add);
                }
                yield ours;
            }
        };
    }
}
