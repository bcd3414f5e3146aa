package io.skep.swarm.service.release;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.PortConfig;
import io.skep.swarm.engineapi.document.SwarmService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Who has the ports that a rollback restores. Source: {@code checkPortConflicts} in SwarmKit's manager/controlapi/service.go.
 *
 * @param toFree the ports that each service must give up first, by its name
 * @param obstacles why a service cannot get its port, by its name
 */
record RollbackPorts(SortedMap<String, SortedSet<String>> toFree, SortedMap<String, String> obstacles) {

    private record Claim(String service, boolean hostMode) {}

    /**
     * Finds the holders among all services of the swarm.
     *
     * @param rollbacks the services that go back, by their names
     * @param added the stack's services that the kept release did not have
     */
    static RollbackPorts of(Map<String, ServiceRollback> rollbacks, Set<String> added, Collection<SwarmService> all) {
        Map<String, List<Claim>> holders = new HashMap<>();
        all.forEach(service -> Stream.concat(service.ports().stream(), service.allocatedPorts().stream())
                .forEach(port -> holders.computeIfAbsent(name(port), _ -> new ArrayList<>())
                        .add(new Claim(service.name(), port.hostMode()))));
        RollbackPorts ports = new RollbackPorts(new TreeMap<>(), new TreeMap<>());
        rollbacks.forEach((name, rollback) -> {
            for (PortConfig port : rollback.kept().ports()) {
                boolean isClaimed =
                        port.published() > 0 && !rollback.running().ports().contains(port);
                for (Claim holder : isClaimed ? holders.getOrDefault(name(port), List.of()) : List.<Claim>of()) {
                    ServiceRollback other = rollbacks.get(holder.service());
                    boolean canGiveUp = other == null
                            ? added.contains(holder.service())
                            : publishes(other.running(), port) && !publishes(other.kept(), port);
                    if (canGiveUp) {
                        ports.toFree
                                .computeIfAbsent(holder.service(), _ -> new TreeSet<>())
                                .add(name(port));
                    } else if (!holder.service().equals(name) && !(port.hostMode() && holder.hostMode())) {
                        ports.obstacles.put(name, "its port " + name(port) + " is taken by " + holder.service());
                    }
                }
            }
        });
        return ports;
    }

    private static boolean publishes(SwarmService service, PortConfig port) {
        return service.ports().stream().map(RollbackPorts::name).anyMatch(name(port)::equals);
    }

    /** Removes ports from a spec, and returns it. */
    static ObjectNode remove(ObjectNode spec, Collection<String> ports) {
        if (spec.at("/EndpointSpec/Ports") instanceof ArrayNode published) {
            published.removeIf(port -> ports.contains(
                    name(PortConfig.listOf(EngineJson.array().add(port)).getFirst())));
        }
        return spec;
    }

    static String name(PortConfig port) {
        return port.published() + "/" + port.protocol();
    }
}
