package io.skep.swarm.fake;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the services of a fake swarm that use a secret or config. */
final class FakeContentUsage {

    private FakeContentUsage() {}

    /** Returns the name of a service that uses the object, if any. The kind is {@code secrets} or {@code configs}. */
    static Optional<String> findServiceUsing(List<ObjectNode> services, String kind, String id) {
        String listField = kind.equals("secrets") ? "Secrets" : "Configs";
        String idField = kind.equals("secrets") ? "SecretID" : "ConfigID";
        for (ObjectNode service : services) {
            JsonNode container = service.path("Spec").path("TaskTemplate").path("ContainerSpec");
            for (JsonNode reference : container.path(listField)) {
                if (reference.path(idField).asString("").equals(id)) {
                    return Optional.of(service.path("Spec").path("Name").asString(""));
                }
            }
        }
        return Optional.empty();
    }
}
