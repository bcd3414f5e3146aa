package io.skep.swarm.legacy;

import io.skep.swarm.document.ObservedValues;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A legacy Swarm container as the engine reports it, regardless of who created it.
 *
 * @param arguments its parsed command line
 * @param restartPolicy the name of its restart policy
 * @param certificatesMounted whether the host's certificate directory is mounted in it
 * @param publishedPorts the container ports that the host publishes under the same number
 * @param exitCode its exit code; 0 while it is running
 */
record LegacyContainer(
        String id,
        String name,
        String image,
        JsonNode labels,
        LegacyArguments arguments,
        boolean running,
        String restartPolicy,
        boolean certificatesMounted,
        List<Integer> publishedPorts,
        int exitCode) {

    LegacyContainer {
        publishedPorts = List.copyOf(publishedPorts);
    }

    /**
     * Parses the result of inspecting a container. Returns empty if its command is not that of a legacy Swarm manager
     * or agent.
     */
    static Optional<LegacyContainer> of(JsonNode container) {
        JsonNode config = container.path("Config");
        JsonNode hostConfig = container.path("HostConfig");
        JsonNode state = container.path("State");
        boolean isRunning = state.path("Running").asBoolean(false)
                && !state.path("Restarting").asBoolean(false);
        return LegacyArguments.parse(ObservedValues.texts(config.path("Cmd")))
                .map(arguments -> new LegacyContainer(
                        container.path("Id").asString(""),
                        container.path("Name").asString("").replaceFirst("^/", ""),
                        config.path("Image").asString(""),
                        config.path("Labels"),
                        arguments,
                        isRunning,
                        hostConfig.path("RestartPolicy").path("Name").asString(""),
                        ObservedValues.texts(hostConfig.path("Binds")).stream()
                                .anyMatch(bind -> bind.startsWith(LegacyContainerSpec.CERTIFICATES_BIND)),
                        hostConfig.path("PortBindings").properties().stream()
                                .flatMap(port -> port.getValue()
                                        .valueStream()
                                        .map(binding -> binding.path("HostPort").asString(""))
                                        .filter(hostPort -> port.getKey().equals(hostPort + "/tcp")))
                                .map(Integer::parseInt)
                                .toList(),
                        isRunning ? 0 : state.path("ExitCode").asInt(0)));
    }

    LegacyRole role() {
        return arguments.role();
    }
}
