package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.store.MachineConfig;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the options that {@code create --swarm} stores for a member of a legacy Swarm, the standalone product that
 * preceded swarm mode.
 */
public final class LegacySwarmOptions {
    private static final String HOST_OPTIONS = "HostOptions";
    private static final String SWARM_OPTIONS = "SwarmOptions";
    private static final List<String> STRATEGIES = List.of("spread", "binpack", "random");

    private LegacySwarmOptions() {}

    /** Validates the Swarm options before the machine is created. Fails with {@link MachineError#preCreateCheckFailed}. */
    public static void check(MachineConfig machine) {
        if (!machine.bool(HOST_OPTIONS, SWARM_OPTIONS, "IsSwarm")) {
            return;
        }
        if (machine.text(HOST_OPTIONS, SWARM_OPTIONS, "Discovery").isEmpty()) {
            throw MachineError.preCreateCheckFailed(
                    "Error with pre-create check: \"--swarm requires --swarm-discovery, such as"
                            + " nodes://10.0.0.5:2376,10.0.0.6:2376\"");
        }
        String strategy = machine.text(HOST_OPTIONS, SWARM_OPTIONS, "Strategy");
        if (!STRATEGIES.contains(strategy)) {
            throw MachineError.preCreateCheckFailed("Error with pre-create check: \"unknown --swarm-strategy "
                    + strategy + "; use one of " + String.join(", ", STRATEGIES) + "\"");
        }
    }

    /**
     * Returns the {@code legacy_swarm} block of the machine's topology, or an empty map if the machine is not in a
     * Swarm.
     */
    static Map<String, @Nullable Object> toTopologyBlock(MachineConfig machine, MachineAccess access) {
        Map<String, @Nullable Object> block = new LinkedHashMap<>();
        if (!machine.bool(HOST_OPTIONS, SWARM_OPTIONS, "IsSwarm")) {
            return block;
        }
        boolean isManager = machine.bool(HOST_OPTIONS, SWARM_OPTIONS, "Master");
        block.put("role", isManager ? "manager" : "agent");
        block.put("agent", !isManager || machine.bool(HOST_OPTIONS, SWARM_OPTIONS, "Agent"));
        block.put("discovery", machine.text(HOST_OPTIONS, SWARM_OPTIONS, "Discovery"));
        block.put("strategy", machine.text(HOST_OPTIONS, SWARM_OPTIONS, "Strategy"));
        block.put("image", machine.text(HOST_OPTIONS, SWARM_OPTIONS, "Image"));
        block.put("listen", machine.text(HOST_OPTIONS, SWARM_OPTIONS, "Host"));
        block.put("options", stripDashes(machine.list(HOST_OPTIONS, SWARM_OPTIONS, "ArbitraryFlags")));
        block.put("join_options", stripDashes(machine.list(HOST_OPTIONS, SWARM_OPTIONS, "ArbitraryJoinFlags")));
        block.put("experimental", machine.bool(HOST_OPTIONS, SWARM_OPTIONS, "IsExperimental"));
        block.put("engine_port", access.enginePort());
        return block;
    }

    private static List<String> stripDashes(List<String> options) {
        return options.stream().map(option -> option.replaceFirst("^--?", "")).toList();
    }

    /** Returns the URL of the machine's Swarm manager. Fails if the machine is not a Swarm master. */
    public static String managerUrl(MachineConfig machine, String engineUrl) {
        if (!machine.bool(HOST_OPTIONS, SWARM_OPTIONS, "Master")) {
            throw MachineError.failed("\"" + machine.name()
                    + "\" is not a swarm master. The --swarm flag is intended for use with swarm masters");
        }
        return "tcp://" + URI.create(engineUrl).getHost() + ":"
                + port(machine.text(HOST_OPTIONS, SWARM_OPTIONS, "Host"));
    }

    /** Returns the engine's URL with its port replaced by the Swarm manager's port. */
    public static String withManagerPort(String engineUrl, String managerHost) {
        return engineUrl.replaceFirst(":" + port(engineUrl) + "$", ":" + port(managerHost));
    }

    private static String port(String url) {
        return url.substring(url.lastIndexOf(':') + 1);
    }
}
