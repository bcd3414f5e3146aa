package io.skep.swarm.legacy;

import io.skep.swarm.document.ObservedValues;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A container of a legacy swarm, as an engine tells it, whoever made it.
 *
 * @param told what it does
 * @param restart the name of its restart policy
 * @param certificates whether the host's folder of certificates is mounted in it
 * @param published the ports of it that the host publishes under the same number
 * @param failed the exit code it ended with; 0 where it runs
 */
record LegacyContainer(
        String id,
        String name,
        String image,
        JsonNode labels,
        LegacyArguments told,
        boolean running,
        String restart,
        boolean certificates,
        List<Integer> published,
        int failed) {

    LegacyContainer {
        published = List.copyOf(published);
    }

    /** The part it has; empty where it is told something else than a container of legacy Swarm. */
    static Optional<LegacyContainer> of(JsonNode container) {
        JsonNode config = container.path("Config");
        JsonNode host = container.path("HostConfig");
        JsonNode state = container.path("State");
        boolean runs = state.path("Running").asBoolean(false)
                && !state.path("Restarting").asBoolean(false);
        return LegacyArguments.read(ObservedValues.texts(config.path("Cmd")))
                .map(told -> new LegacyContainer(
                        container.path("Id").asString(""),
                        container.path("Name").asString("").replaceFirst("^/", ""),
                        config.path("Image").asString(""),
                        config.path("Labels"),
                        told,
                        runs,
                        host.path("RestartPolicy").path("Name").asString(""),
                        ObservedValues.texts(host.path("Binds")).stream()
                                .anyMatch(bind -> bind.startsWith(ContainerDocument.BIND)),
                        host.path("PortBindings").properties().stream()
                                .flatMap(port -> port.getValue()
                                        .valueStream()
                                        .map(binding -> binding.path("HostPort").asString(""))
                                        .filter(published -> port.getKey().equals(published + "/tcp")))
                                .map(Integer::parseInt)
                                .toList(),
                        runs ? 0 : state.path("ExitCode").asInt(0)));
    }

    LegacyRole part() {
        return told.part();
    }
}
