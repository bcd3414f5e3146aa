package io.skep.swarm.cluster.legacy;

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
 * The cluster status that a legacy Swarm manager reports, queried from the manager's own host. It is what {@code docker
 * info} shows to a client connected to the manager. Source: the status in Swarm 1.2.9's {@code /info} response.
 *
 * @param error why the query failed; empty if it succeeded
 * @param role {@code primary} or {@code replica}
 */
public record LegacyInfo(String error, String role, String strategy, List<ClusterEngine> engines) {

    private static final Pattern ENGINE = Pattern.compile(" (\\S.*)");
    private static final int COMMAND_NOT_FOUND = 127;

    /** An engine in the cluster. */
    public record ClusterEngine(String name, String address, String status) {}

    public LegacyInfo {
        engines = List.copyOf(engines);
    }

    static LegacyInfo failed(String error) {
        return new LegacyInfo(error, "", "", List.of());
    }

    /**
     * Queries the manager, authenticating with its engine's server certificate, which is also valid as a client
     * certificate.
     */
    static LegacyInfo query(ReadOnlyConnection host, LegacyArguments manager)
            throws RemoteException, InterruptedException {
        CommandResult output = host.query(command(manager));
        if (output.exitCode() == COMMAND_NOT_FOUND) {
            return failed("curl is not installed on its host");
        } else if (!output.isSuccess()) {
            return failed(output.stderr().strip());
        }
        return parse(output.stdout());
    }

    static Command command(LegacyArguments manager) {
        List<String> args = new ArrayList<>(List.of("curl", "-4", "-sS", "--max-time", "5"));
        if (manager.tls()) {
            args.addAll(List.of("--cacert", "/etc/docker/ca.pem", "--cert", "/etc/docker/server.pem"));
            args.addAll(List.of("--key", "/etc/docker/server-key.pem"));
        }
        args.add((manager.tls() ? "https" : "http") + "://localhost:" + manager.listenPort() + "/info");
        return Command.readOnly(args.toArray(String[]::new));
    }

    static LegacyInfo parse(String text) {
        JsonNode status = parseStatus(text);
        if (!status.isArray()) {
            return failed("its response is not that of a legacy swarm manager");
        }
        TreeMap<String, String> fields = new TreeMap<>();
        List<ClusterEngine> engines = new ArrayList<>();
        for (JsonNode pair : status) {
            String name = pair.path(0).asString("");
            String value = pair.path(1).asString("");
            Matcher engine = ENGINE.matcher(name);
            if (!name.startsWith(" ")) {
                fields.put(name, value);
            } else if (!name.startsWith("  ") && engine.matches()) {
                engines.add(new ClusterEngine(engine.group(1), value, ""));
            } else if (name.endsWith(" Status") && !engines.isEmpty()) {
                ClusterEngine last = engines.removeLast();
                engines.add(new ClusterEngine(last.name(), last.address(), value));
            }
        }
        return new LegacyInfo("", fields.getOrDefault("Role", "primary"), fields.getOrDefault("Strategy", ""), engines);
    }

    private static JsonNode parseStatus(String text) {
        try {
            JsonNode info = EngineJson.parse(text);
            // Before Swarm 1.1, the status was in the field that engines use for their storage driver.
            return info.path("SystemStatus").isArray() ? info.path("SystemStatus") : info.path("DriverStatus");
        } catch (IllegalArgumentException e) {
            return MissingNode.getInstance();
        }
    }
}
