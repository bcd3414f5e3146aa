package io.skep.cli.scenarios.harness;

import java.util.Map;
import java.util.Set;

/**
 * Says which changes need a silent host, from the topology and the fleet alone. Every other change must go on.
 *
 * @param silent the hosts that do not answer
 * @param silentRoles the role of each of them that the swarm still lists
 * @param dataHosts the host on which each declared volume was last in use
 */
public record SilentNeeds(
        TopologyShape shape, Set<String> silent, Map<String, String> silentRoles, Map<String, String> dataHosts) {

    /** A volume needs the host that it goes to, and the one that has its data unless the user declares that one lost. */
    public boolean ofVolume(String volume) {
        String source = dataHosts.getOrDefault(volume, "");
        return silent.contains(shape.volumes().getOrDefault(volume, ""))
                || (silent.contains(source) && !shape.setting("lost").equals(source));
    }

    /** A service needs a node that can run it. */
    public boolean ofService(String service) {
        return shape.mounts(service).stream().anyMatch(this::ofVolume)
                || silent.stream()
                        .anyMatch(host -> shape.setting("where-" + service).equals("node.hostname==" + host));
    }

    /** A silent node counts against the batch and the quorum, so another node may have to stay in service. */
    public boolean ofOutage(String role) {
        int batch = Integer.parseInt(shape.settings().getOrDefault("batch", "1"));
        return silentRoles.size() >= batch || (role.equals("manager") && silentRoles.containsValue("manager"));
    }
}
