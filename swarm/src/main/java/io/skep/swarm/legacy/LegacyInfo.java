package io.skep.swarm.legacy;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What the manager of a legacy swarm says of its pool, asked from its own host: {@code docker info} of a client that is led to it. Source: the
 * status that Swarm 1.2.9 gives in {@code /info}.
 *
 * @param trouble why it did not answer; empty where it did
 * @param role {@code primary} or {@code replica}
 */
public record LegacyInfo(String trouble, String role, String strategy, List<Engine> engines) {

    private static final Pattern ENGINE = Pattern.compile(" (\\S.*)");
    private static final int NO_SUCH_PROGRAM = 127;

    /** An engine of the pool. */
    public record Engine(String name, String address, String status) {}

    public LegacyInfo {
        engines = List.copyOf(engines);
    }

    static LegacyInfo silent(String trouble) {
        return new LegacyInfo(trouble, "", "", List.of());
    }

    /** Asks; the certificate of a manager's engine is also one of a client. */
    static LegacyInfo of(ReadOnlyConnection host, LegacyArguments manager) throws RemoteException, InterruptedException {
        CommandResult output = host.look(command(manager));
        if (output.exit() == NO_SUCH_PROGRAM) {
            return silent("its host has no curl to ask it with");
        } else if (!output.ok()) {
            return silent(output.err().strip());
        }
        return parse(output.out());
    }

    static Command command(LegacyArguments manager) {
        List<String> words = new ArrayList<>(List.of("curl", "-4", "-sS", "--max-time", "5"));
        if (manager.tls()) {
            words.addAll(List.of("--cacert", "/etc/docker/ca.pem", "--cert", "/etc/docker/server.pem"));
            words.addAll(List.of("--key", "/etc/docker/server-key.pem"));
        }
        words.add((manager.tls() ? "https" : "http") + "://localhost:" + manager.listenPort() + "/info");
        return Command.reading(words.toArray(String[]::new));
    }

    static LegacyInfo parse(String text) {
        JsonNode status = told(text);
        if (!status.isArray()) {
            return silent("it does not answer as the manager of a legacy swarm");
        }
        TreeMap<String, String> facts = new TreeMap<>();
        List<Engine> engines = new ArrayList<>();
        for (JsonNode pair : status) {
            String name = pair.path(0).asString("");
            String value = pair.path(1).asString("");
            Matcher engine = ENGINE.matcher(name);
            if (!name.startsWith(" ")) {
                facts.put(name, value);
            } else if (!name.startsWith("  ") && engine.matches()) {
                engines.add(new Engine(engine.group(1), value, ""));
            } else if (name.endsWith(" Status") && !engines.isEmpty()) {
                Engine last = engines.removeLast();
                engines.add(new Engine(last.name(), last.address(), value));
            }
        }
        return new LegacyInfo("", facts.getOrDefault("Role", "primary"), facts.getOrDefault("Strategy", ""), engines);
    }

    private static JsonNode told(String text) {
        try {
            JsonNode info = EngineJson.parse(text);
            // Before 1.1 it stood where engines tell of their storage.
            return info.path("SystemStatus").isArray() ? info.path("SystemStatus") : info.path("DriverStatus");
        } catch (IllegalArgumentException notJson) {
            return MissingNode.getInstance();
        }
    }
}
