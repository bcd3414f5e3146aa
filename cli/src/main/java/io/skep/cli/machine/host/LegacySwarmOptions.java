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
    private static final String OPTIONS = "HostOptions";
    private static final String SWARM = "SwarmOptions";
    private static final List<String> STRATEGIES = List.of("spread", "binpack", "random");

    private LegacySwarmOptions() {}

    /** Validates the Swarm options before the machine is created. Fails with {@link MachineError#preCreateCheckFailed}. */
    public static void check(MachineConfig machine) {
        if (!machine.bool(OPTIONS, SWARM, "IsSwarm")) {
            return;
        }
        if (machine.text(OPTIONS, SWARM, "Discovery").isEmpty()) {
            throw MachineError.preCreateCheckFailed(
                    "Error with pre-create check: \"--swarm requires --swarm-discovery, such as"
                            + " nodes://10.0.0.5:2376,10.0.0.6:2376\"");
        }
        String strategy = machine.text(OPTIONS, SWARM, "Strategy");
        if (!STRATEGIES.contains(strategy)) {
            throw MachineError.preCreateCheckFailed("Error with pre-create check: \"unknown --swarm-strategy "
                    + strategy + "; use one of " + String.join(", ", STRATEGIES) + "\"");
        }
    }

    /**
     * Returns the {@code legacy_swarm} block of the machine's topology, or an empty map if the machine is not in a
     * Swarm.
     */
    static Map<String, @Nullable Object> block(MachineConfig machine, MachineAccess access) {
        Map<String, @Nullable Object> block = new LinkedHashMap<>();
        if (!machine.bool(OPTIONS, SWARM, "IsSwarm")) {
            return block;
        }
        boolean manager = machine.bool(OPTIONS, SWARM, "Master");
        block.put("role", manager ? "manager" : "agent");
        block.put("agent", !manager || machine.bool(OPTIONS, SWARM, "Agent"));
        block.put("discovery", machine.text(OPTIONS, SWARM, "Discovery"));
        block.put("strategy", machine.text(OPTIONS, SWARM, "Strategy"));
        block.put("image", machine.text(OPTIONS, SWARM, "Image"));
        block.put("listen", machine.text(OPTIONS, SWARM, "Host"));
        block.put("options", stripDashes(machine.list(OPTIONS, SWARM, "ArbitraryFlags")));
        block.put("join_options", stripDashes(machine.list(OPTIONS, SWARM, "ArbitraryJoinFlags")));
        block.put("experimental", machine.bool(OPTIONS, SWARM, "IsExperimental"));
        block.put("engine_port", access.enginePort());
        return block;
    }

    private static List<String> stripDashes(List<String> options) {
        return options.stream().map(option -> option.replaceFirst("^--?", "")).toList();
    }

    /** Returns the URL of the machine's Swarm manager. Fails if the machine is not a Swarm master. */
    public static String managerUrl(MachineConfig machine, String engineUrl) {
        if (!machine.bool(OPTIONS, SWARM, "Master")) {
            throw MachineError.failed("\"" + machine.name()
                    + "\" is not a swarm master. The --swarm flag is intended for use with swarm masters");
        }
        return "tcp://" + URI.create(engineUrl).getHost() + ":" + port(machine.text(OPTIONS, SWARM, "Host"));
    }

    /** Returns the engine's URL with its port replaced by the Swarm manager's port. */
    public static String withManagerPort(String engineUrl, String managerHost) {
        return engineUrl.replaceFirst(":" + port(engineUrl) + "$", ":" + port(managerHost));
    }

    private static String port(String url) {
        return url.substring(url.lastIndexOf(':') + 1);
    }
}
