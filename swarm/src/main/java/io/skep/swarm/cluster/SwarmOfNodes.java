package io.skep.swarm.cluster;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.node.NodeType;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Connects a topology's nodes to their swarm. */
public final class SwarmOfNodes {

    private SwarmOfNodes() {}

    /**
     * Adds a swarm with default settings if there are nodes but no {@code swarm} block. The swarm depends on the engines
     * of its managers, so that they are refreshed before it.
     */
    public static void addTo(SortedMap<Address, Resource> resources) {
        List<Resource> nodes = resources.values().stream()
                .filter(resource -> resource.address().is(Kinds.NODE))
                .toList();
        if (!nodes.isEmpty()) {
            resources.putIfAbsent(Cluster.ADDRESS, SwarmBlock.defaultResource());
        }
        List<Address> managerEngines = nodes.stream()
                .filter(node -> NodeSpec.of(node.spec()).isManager())
                .map(node -> node.address().engine())
                .toList();
        resources.computeIfPresent(Cluster.ADDRESS, (_, swarm) -> swarm.dependingOn(managerEngines));
        // An explicit autolock = false counts too, because autolock stays enabled until the swarm has been updated.
        boolean autolockConfigured = Optional.ofNullable(resources.get(Cluster.ADDRESS))
                .flatMap(swarm -> SwarmSpec.of(swarm.spec()).autolock().known())
                .isPresent();
        if (autolockConfigured) {
            nodes.forEach(node -> resources.put(node.address(), NodeType.requireUnlocked(node)));
        }
    }
}
