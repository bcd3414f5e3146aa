package io.skep.drivers.openstack;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Manages the port and the floating IP of a host. skep creates both itself instead of leaving that to Nova, so that it
 * can label them. A port also attaches to only one server, so a duplicate never runs.
 */
record NeutronPorts(OpenStackClient client) {

    Optional<JsonNode> find(HostTag tag) throws RemoteException, InterruptedException {
        return client.findByDescription(OpenStackMetadata.description(tag), "/ports", "ports").stream()
                .findFirst();
    }

    Optional<JsonNode> findFloatingIp(HostTag tag) throws RemoteException, InterruptedException {
        return client.findByDescription(OpenStackMetadata.description(tag), "/floatingips", "floatingips").stream()
                .findFirst();
    }

    /** Creates the host's port if it is missing, puts it in exactly the given security groups, and returns its ID. */
    String ensure(HostTag tag, String networkId, List<String> groupIds) throws RemoteException, InterruptedException {
        Map<String, Object> request = Map.ofEntries(
                Map.entry("network_id", networkId),
                Map.entry("name", HostLabels.machineName(tag)),
                Map.entry("description", OpenStackMetadata.description(tag)),
                Map.entry("security_groups", groupIds));
        JsonNode port = client.findOrCreate(
                () -> find(tag),
                () -> client.post("/ports", Map.of("port", request)).path("port"));
        setGroups(port, new TreeSet<>(groupIds));
        return port.path("id").asString("");
    }

    void addToGroup(JsonNode port, String groupId) throws RemoteException, InterruptedException {
        Set<String> groupIds = groupsOf(port);
        groupIds.add(groupId);
        setGroups(port, groupIds);
    }

    private void setGroups(JsonNode port, Set<String> groupIds) throws RemoteException, InterruptedException {
        if (!groupsOf(port).equals(groupIds)) {
            client.put(
                    "/ports/" + port.path("id").asString(""),
                    Map.of("port", Map.of("security_groups", List.copyOf(groupIds))));
        }
    }

    private static Set<String> groupsOf(JsonNode port) {
        Set<String> groupIds = new TreeSet<>();
        port.path("security_groups").forEach(group -> groupIds.add(group.asString("")));
        return groupIds;
    }

    void ensureFloatingIp(HostTag tag, String poolId, String portId) throws RemoteException, InterruptedException {
        Map<String, Object> request = Map.of(
                "floating_network_id", poolId, "port_id", portId, "description", OpenStackMetadata.description(tag));
        JsonNode floatingIp = client.findOrCreate(
                () -> findFloatingIp(tag),
                () -> client.post("/floatingips", Map.of("floatingip", request)).path("floatingip"));
        if (!floatingIp.path("port_id").asString("").equals(portId)) {
            client.put(
                    "/floatingips/" + floatingIp.path("id").asString(""),
                    Map.of("floatingip", Map.of("port_id", portId)));
        }
    }

    /** Deletes what a failed attempt with other settings has left. The host must have no server. */
    void removeOutdated(HostTag tag, String networkId, Optional<String> poolId)
            throws RemoteException, InterruptedException {
        Optional<String> oldPool = findFloatingIp(tag)
                .map(address -> address.path("floating_network_id").asString(""));
        if (oldPool.isPresent() && !oldPool.equals(poolId)) {
            removeFloatingIp(tag);
        }
        Optional<String> oldNetwork =
                find(tag).map(port -> port.path("network_id").asString(""));
        if (oldNetwork.isPresent() && !oldNetwork.get().equals(networkId)) {
            remove(tag);
        }
    }

    void removeFloatingIp(HostTag tag) throws RemoteException, InterruptedException {
        removeByDescription(tag, "/floatingips", "floatingips");
    }

    void remove(HostTag tag) throws RemoteException, InterruptedException {
        removeByDescription(tag, "/ports", "ports");
    }

    private void removeByDescription(HostTag tag, String path, String field)
            throws RemoteException, InterruptedException {
        for (JsonNode resource : client.findByDescription(OpenStackMetadata.description(tag), path, field)) {
            client.delete(path + "/" + resource.path("id").asString(""));
        }
    }
}
