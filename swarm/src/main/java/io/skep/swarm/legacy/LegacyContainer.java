package io.skep.swarm.legacy;

import io.skep.swarm.document.ObservedValues;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A legacy Swarm container as the engine reports it, regardless of who created it.
 *
 * @param told its parsed command line
 * @param restart the name of its restart policy
 * @param certificates whether the host's certificate directory is mounted in it
 * @param published the container ports that the host publishes under the same number
 * @param failed its exit code; 0 while it is running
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

    /**
     * Parses the result of inspecting a container. Returns empty if its command is not that of a legacy Swarm manager
     * or agent.
     */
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
                                        .filter(hostPort -> port.getKey().equals(hostPort + "/tcp")))
                                .map(Integer::parseInt)
                                .toList(),
                        runs ? 0 : state.path("ExitCode").asInt(0)));
    }

    LegacyRole part() {
        return told.part();
    }
}
