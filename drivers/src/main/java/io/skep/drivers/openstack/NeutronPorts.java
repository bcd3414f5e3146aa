package io.skep.drivers.openstack;

import io.skep.drivers.HostTag;
import io.skep.drivers.openstack.OpenStackClient.Service;
import io.skep.drivers.support.IdempotentCreate;
import io.skep.plans.remote.RemoteException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Manages the port and the floating IP of a host. skep creates both itself instead of leaving that to Nova, so that it
 * can label them. A port also attaches to only one server, which prevents duplicate hosts.
 */
record NeutronPorts(OpenStackClient cloud) {

    Optional<JsonNode> of(HostTag tag) throws RemoteException, InterruptedException {
        return marked(tag, "/ports", "ports").stream().findFirst();
    }

    Optional<JsonNode> floating(HostTag tag) throws RemoteException, InterruptedException {
        return marked(tag, "/floatingips", "floatingips").stream().findFirst();
    }

    private List<JsonNode> marked(HostTag tag, String path, String name) throws RemoteException, InterruptedException {
        String description = OpenStackMetadata.description(tag);
        return cloud
                .list(
                        Service.NETWORK,
                        path + "?description=" + URLEncoder.encode(description, StandardCharsets.UTF_8),
                        name)
                .stream()
                .filter(each -> each.path("description").asString("").equals(description))
                .toList();
    }

    /** Creates the host's port if it is missing, puts it in exactly the given security groups, and returns its ID. */
    String ensure(HostTag tag, String network, List<String> groups) throws RemoteException, InterruptedException {
        Map<String, Object> wanted = Map.of(
                "network_id",
                network,
                "name",
                OpenStackMetadata.nameOf(tag),
                "description",
                OpenStackMetadata.description(tag),
                "security_groups",
                groups);
        JsonNode port = IdempotentCreate.by(
                () -> of(tag),
                () -> cloud.post(Service.NETWORK, "/ports", Map.of("port", wanted))
                        .path("port"));
        String id = port.path("id").asString("");
        TreeSet<String> has = new TreeSet<>();
        port.path("security_groups").forEach(group -> has.add(group.asString("")));
        if (!has.equals(new TreeSet<>(groups))) {
            cloud.put(Service.NETWORK, "/ports/" + id, Map.of("port", Map.of("security_groups", groups)));
        }
        return id;
    }

    void ensureFloating(HostTag tag, String pool, String port) throws RemoteException, InterruptedException {
        Map<String, Object> wanted =
                Map.of("floating_network_id", pool, "port_id", port, "description", OpenStackMetadata.description(tag));
        JsonNode address = IdempotentCreate.by(
                () -> floating(tag),
                () -> cloud.post(Service.NETWORK, "/floatingips", Map.of("floatingip", wanted))
                        .path("floatingip"));
        if (!address.path("port_id").asString("").equals(port)) {
            cloud.put(
                    Service.NETWORK,
                    "/floatingips/" + address.path("id").asString(""),
                    Map.of("floatingip", Map.of("port_id", port)));
        }
    }

    void removeFloating(HostTag tag) throws RemoteException, InterruptedException {
        remove(tag, "/floatingips", "floatingips");
    }

    void remove(HostTag tag) throws RemoteException, InterruptedException {
        remove(tag, "/ports", "ports");
    }

    private void remove(HostTag tag, String path, String name) throws RemoteException, InterruptedException {
        for (JsonNode each : marked(tag, path, name)) {
            cloud.delete(Service.NETWORK, path + "/" + each.path("id").asString(""));
        }
    }
}
