package io.skep.drivers.openstack;

import io.skep.drivers.openstack.OpenStackClient.ServiceType;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Manages the security group that a topology's hosts share. It allows swarm traffic among them, and from outside only
 * the ports that their settings open. Callers must serialize changes to it.
 */
record NeutronSecurityGroups(OpenStackClient client) {

    /** The ports that swarm nodes need among themselves: cluster management, gossip and overlay networks. */
    private static final List<OpenPorts> SWARM_PORTS = List.of(
            new OpenPorts("tcp", 2377, 2377, ""),
            new OpenPorts("tcp", 7946, 7946, ""),
            new OpenPorts("udp", 7946, 7946, ""),
            new OpenPorts("udp", 4789, 4789, ""));

    Optional<JsonNode> find(Ownership owner) throws RemoteException, InterruptedException {
        String description = URLEncoder.encode(OpenStackMetadata.description(owner), StandardCharsets.UTF_8);
        return client
                .list(ServiceType.NETWORK, "/security-groups?description=" + description, "security_groups")
                .stream()
                .filter(group -> group.path("description").asString("").equals(OpenStackMetadata.description(owner)))
                .findFirst();
    }

    /** Creates the group if it is missing and returns its ID. */
    String ensure(Ownership owner) throws RemoteException, InterruptedException {
        Map<String, Object> group =
                Map.of("name", "skep-" + owner.topology(), "description", OpenStackMetadata.description(owner));
        return client.findOrCreate(
                        () -> find(owner),
                        () -> client.post(ServiceType.NETWORK, "/security-groups", Map.of("security_group", group))
                                .path("security_group"))
                .path("id")
                .asString("");
    }

    /** Updates the inbound rules to allow exactly the given ports and the swarm ports. */
    void syncRules(Ownership owner, Set<OpenPorts> desired) throws RemoteException, InterruptedException {
        Optional<JsonNode> group = find(owner);
        if (group.isEmpty()) {
            return;
        }
        String id = group.get().path("id").asString("");
        Set<OpenPorts> missing = new HashSet<>(desired);
        missing.addAll(SWARM_PORTS);
        for (JsonNode rule : group.get().path("security_group_rules")) {
            if (rule.path("direction").asString("").equals("ingress") && !missing.remove(parseRule(rule, id))) {
                client.delete(
                        ServiceType.NETWORK,
                        "/security-group-rules/" + rule.path("id").asString(""));
            }
        }
        for (OpenPorts ports : missing) {
            addRule(id, ports);
        }
    }

    private void addRule(String groupId, OpenPorts ports) throws RemoteException, InterruptedException {
        TreeMap<String, Object> rule = new TreeMap<>(Map.of(
                "security_group_id",
                groupId,
                "direction",
                "ingress",
                "ethertype",
                ports.isIpv6() ? "IPv6" : "IPv4",
                "protocol",
                ports.protocol(),
                "port_range_min",
                ports.first(),
                "port_range_max",
                ports.last()));
        if (ports.source().isEmpty()) {
            rule.put("remote_group_id", groupId);
        } else {
            rule.put("remote_ip_prefix", ports.source());
        }
        try {
            client.post(ServiceType.NETWORK, "/security-group-rules", Map.of("security_group_rule", rule));
        } catch (OpenStackApiException e) {
            // The rule may already exist, created by a request whose response was lost.
            if (!e.errorType().equals("SecurityGroupRuleExists")) {
                throw e;
            }
        }
    }

    private static OpenPorts parseRule(JsonNode rule, String groupId) {
        boolean fromMembers = rule.path("remote_group_id").asString("").equals(groupId);
        String source = fromMembers ? "" : rule.path("remote_ip_prefix").asString("anybody");
        return new OpenPorts(
                rule.path("protocol").asString(""),
                rule.path("port_range_min").asInt(0),
                rule.path("port_range_max").asInt(0),
                source);
    }

    /** Deletes the group unless a host still uses it. Returns whether the group is gone. */
    boolean removeIfUnused(Ownership owner) throws RemoteException, InterruptedException {
        Optional<JsonNode> group = find(owner);
        while (group.isPresent()) {
            try {
                client.delete(
                        ServiceType.NETWORK,
                        "/security-groups/" + group.get().path("id").asString(""));
            } catch (OpenStackApiException e) {
                if (e.status() == 409) {
                    return false;
                }
                throw e;
            }
            group = find(owner);
        }
        return true;
    }
}
