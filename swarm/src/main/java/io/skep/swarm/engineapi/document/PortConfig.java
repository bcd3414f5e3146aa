package io.skep.swarm.engineapi.document;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** A port of a service or a task. {@code published} is 0 until the swarm has chosen one. */
public record PortConfig(long published, long target, String protocol, boolean hostMode) {
    public static List<PortConfig> listOf(JsonNode ports) {
        return ports.valueStream()
                .map(port -> new PortConfig(
                        port.path("PublishedPort").asLong(0),
                        port.path("TargetPort").asLong(0),
                        port.path("Protocol").asString("tcp"),
                        port.path("PublishMode").asString("").equals("host")))
                .toList();
    }
}
