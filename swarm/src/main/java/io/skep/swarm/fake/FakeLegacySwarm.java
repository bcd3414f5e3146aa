package io.skep.swarm.fake;

import io.skep.plans.remote.CommandResult;
import io.skep.swarm.engineapi.EngineJson;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates a Classic Swarm manager whose container runs on a fake host. The manager reports the engines that its
 * discovery URL lists.
 */
final class FakeLegacySwarm {

    private FakeLegacySwarm() {}

    /** Returns the result of a {@code curl} command that requests {@code /info} from the manager. */
    static CommandResult info(List<ObjectNode> containers, String line) {
        Optional<ObjectNode> manager = containers.stream()
                .filter(container -> container.path("State").path("Running").asBoolean(false))
                .filter(container -> commandArgs(container).contains("manage"))
                .findFirst();
        return manager.map(
                        container -> new CommandResult(0, EngineJson.write(infoDocument(commandArgs(container))), ""))
                .orElseGet(() -> new CommandResult(
                        7, "", "curl: (7) Failed to connect to " + line.replaceAll(".*//|/info", "")));
    }

    private static List<String> commandArgs(JsonNode container) {
        return container
                .path("Config")
                .path("Cmd")
                .valueStream()
                .map(arg -> arg.asString(""))
                .toList();
    }

    private static ObjectNode infoDocument(List<String> args) {
        String discovery = args.getLast();
        List<String> engines = discovery.startsWith("nodes://")
                ? List.of(discovery.substring("nodes://".length()).split(",", -1))
                : List.of();
        ObjectNode info = EngineJson.object();
        ArrayNode status = info.putArray("SystemStatus");
        status.addArray().add("Role").add("primary");
        status.addArray().add("Strategy").add(args.get(args.indexOf("--strategy") + 1));
        status.addArray().add("Filters").add("health, port, containerslots, dependency, affinity, constraint");
        status.addArray().add("Nodes").add(Integer.toString(engines.size()));
        for (String engine : engines) {
            status.addArray().add(" " + engine.split(":", 2)[0]).add(engine);
            status.addArray().add("  └ Status").add("Healthy");
            status.addArray().add("  └ Containers").add("1 (1 Running, 0 Paused, 0 Stopped)");
        }
        return info;
    }
}
