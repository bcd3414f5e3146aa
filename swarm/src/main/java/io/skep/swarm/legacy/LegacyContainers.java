package io.skep.swarm.legacy;

import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the legacy Swarm containers on one host, whether docker-machine, skep or a user started them. */
final class LegacyContainers {

    private static final ApiPath LIST_ALL = ApiPath.to("/containers/json").with("all", "true");

    /** Matches {@code swarm}, {@code swarm:1.2.9} and {@code registry.shop:5000/docker/swarm@sha256:...}. */
    private static final Pattern IMAGE = Pattern.compile("(?:.*/)?swarm(?::[^/:@]+)?(?:@.*)?");

    private LegacyContainers() {}

    /** Returns all legacy Swarm containers on the engine, managers first and then by name. */
    static List<LegacyContainer> list(EngineReader engine) throws RemoteException, InterruptedException {
        List<LegacyContainer> found = new ArrayList<>();
        for (ObjectNode container : engine.list(LIST_ALL)) {
            if (isCandidate(container)) {
                inspect(engine, container.path("Id").asString("")).ifPresent(found::add);
            }
        }
        found.sort(Comparator.comparing(LegacyContainer::role).thenComparing(LegacyContainer::name));
        return found;
    }

    private static boolean isCandidate(JsonNode container) {
        boolean hasKnownName = container
                .path("Names")
                .valueStream()
                .map(name -> name.asString("").replaceFirst("^/", ""))
                .anyMatch(name -> name.equals(LegacyRole.MANAGER.containerName())
                        || name.equals(LegacyRole.AGENT.containerName()));
        return hasKnownName
                || IMAGE.matcher(container.path("Image").asString("")).matches()
                || !OwnerLabels.hasNoOwner(container.path("Labels"));
    }

    private static Optional<LegacyContainer> inspect(EngineReader engine, String id)
            throws RemoteException, InterruptedException {
        return engine.find(ApiPath.to("/containers", id, "json")).flatMap(LegacyContainer::of);
    }

    /**
     * Finds the container for a role by the ID in the state or, failing that, by the name that docker-machine uses.
     *
     * @param storedOutputs the resource's outputs in the state
     */
    static Optional<LegacyContainer> find(EngineReader engine, LegacyRole role, Entries storedOutputs)
            throws RemoteException, InterruptedException {
        Optional<String> id = Values.textOf(storedOutputs, role.idOutput());
        if (id.isPresent()) {
            Optional<LegacyContainer> stored = inspect(engine, id.get());
            if (stored.isPresent()) {
                return stored;
            }
        }
        return inspect(engine, role.containerName());
    }

    /** Returns why this topology does not own the container, or empty if it does. */
    static Optional<String> foreignReason(
            LegacyContainer container, LegacyRole role, Ownership ownership, Entries storedOutputs) {
        return OwnerLabels.unmanagedReason(
                container.labels(), ownership, storedOutputs, role.idOutput(), container.id());
    }

    static ApiPath apiPath(LegacyContainer container) {
        return ApiPath.to("/containers", container.id());
    }
}
