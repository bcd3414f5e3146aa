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

/** Lists the objects in a swarm that have skep's ownership labels. */
public final class OwnedObjects {
    private OwnedObjects() {}

    /**
     * Returns the owned objects of one kind, or an empty list if there is no swarm. Fails if no manager responds,
     * because the swarm may contain some.
     *
     * @param route the API path that lists all objects of the kind
     * @param owned maps an object to the resource that its labels identify, if any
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
