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
     * @param path the API path that lists all objects of the kind
     * @param toOwnedResource maps an object to the resource that its labels identify, if any
     */
    public static List<OwnedResource> list(
            ReadContext context, ApiPath path, Function<ObjectNode, Optional<OwnedResource>> toOwnedResource)
            throws RemoteException, InterruptedException {
        return switch (Managers.find(context)) {
            case Managers.SearchResult.NoSwarm() -> List.of();
            case Managers.SearchResult.Unavailable unavailable -> throw unavailable.error();
            case Managers.SearchResult.Reached reached -> {
                List<OwnedResource> resources = new ArrayList<>();
                for (ObjectNode object : reached.engine().list(path)) {
                    toOwnedResource.apply(object).ifPresent(resources::add);
                }
                yield resources;
            }
        };
    }
}
