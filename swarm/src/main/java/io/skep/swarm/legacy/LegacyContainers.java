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

/** The containers of legacy swarms on one host: docker-machine's, skep's and those that somebody started by hand. */
final class LegacyContainers {

    private static final ApiPath ALL = ApiPath.to("/containers/json").with("all", "true");

    /** {@code swarm}, {@code swarm:1.2.9}, {@code registry.shop:5000/docker/swarm@sha256:...}. */
    private static final Pattern IMAGE = Pattern.compile("(?:.*/)?swarm(?::[^/:@]+)?(?:@.*)?");

    private LegacyContainers() {}

    /** All of them, managers first, then by name. */
    static List<LegacyContainer> on(EngineReader engine) throws RemoteException, InterruptedException {
        List<LegacyContainer> found = new ArrayList<>();
        for (ObjectNode container : engine.list(ALL)) {
            if (likely(container)) {
                one(engine, container.path("Id").asString("")).ifPresent(found::add);
            }
        }
        found.sort(Comparator.comparing(LegacyContainer::part).thenComparing(LegacyContainer::name));
        return found;
    }

    private static boolean likely(JsonNode container) {
        boolean named = container
                .path("Names")
                .valueStream()
                .map(name -> name.asString("").replaceFirst("^/", ""))
                .anyMatch(name -> name.equals(LegacyRole.MANAGER.container()) || name.equals(LegacyRole.AGENT.container()));
        return named
                || IMAGE.matcher(container.path("Image").asString("")).matches()
                || !OwnerLabels.unmarked(container.path("Labels"));
    }

    private static Optional<LegacyContainer> one(EngineReader engine, String id)
            throws RemoteException, InterruptedException {
        return engine.find(ApiPath.to("/containers", id, "json")).flatMap(LegacyContainer::of);
    }

    /**
     * The container of a part: the one that is recorded, else the one of docker-machine's name.
     *
     * @param recorded outputs
     */
    static Optional<LegacyContainer> of(EngineReader engine, LegacyRole part, Entries recorded)
            throws RemoteException, InterruptedException {
        Optional<String> id = Values.textOf(recorded, part.output());
        if (id.isPresent()) {
            Optional<LegacyContainer> known = one(engine, id.get());
            if (known.isPresent()) {
                return known;
            }
        }
        return one(engine, part.container());
    }

    /** Why a container is not ours; empty where it is. */
    static Optional<String> foreign(LegacyContainer container, LegacyRole part, Ownership ownership, Entries recorded) {
        return OwnerLabels.foreign(container.labels(), ownership, recorded, part.output(), container.id());
    }

    static ApiPath route(LegacyContainer container) {
        return ApiPath.to("/containers", container.id());
    }
}
