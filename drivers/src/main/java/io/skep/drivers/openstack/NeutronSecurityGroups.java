package io.skep.drivers.openstack;

import io.skep.drivers.openstack.OpenStackClient.Service;
import io.skep.drivers.support.IdempotentCreate;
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
record NeutronSecurityGroups(OpenStackClient cloud) {

    /** The ports that swarm nodes need among themselves: cluster management, gossip and overlay networks. */
    private static final List<OpenPorts> AMONG_MEMBERS = List.of(
            new OpenPorts("tcp", 2377, 2377, ""),
            new OpenPorts("tcp", 7946, 7946, ""),
            new OpenPorts("udp", 7946, 7946, ""),
            new OpenPorts("udp", 4789, 4789, ""));

    Optional<JsonNode> of(Ownership owner) throws RemoteException, InterruptedException {
        String description = URLEncoder.encode(OpenStackMetadata.description(owner), StandardCharsets.UTF_8);
        return cloud.list(Service.NETWORK, "/security-groups?description=" + description, "security_groups").stream()
                .filter(group -> group.path("description").asString("").equals(OpenStackMetadata.description(owner)))
                .findFirst();
    }

    /** Creates the group if it is missing and returns its ID. */
    String ensure(Ownership owner) throws RemoteException, InterruptedException {
        Map<String, Object> group = Map.of("name", "skep-" + owner.topology(), "description", OpenStackMetadata.description(owner));
        return IdempotentCreate.by(
                        () -> of(owner),
                        () -> cloud.post(Service.NETWORK, "/security-groups", Map.of("security_group", group))
                                .path("security_group"))
                .path("id")
                .asString("");
    }

    /** Updates the inbound rules to allow exactly the given ports and the swarm ports. */
    void allow(Ownership owner, Set<OpenPorts> wanted) throws RemoteException, InterruptedException {
        Optional<JsonNode> group = of(owner);
        if (group.isEmpty()) {
            return;
        }
        String id = group.get().path("id").asString("");
        Set<OpenPorts> missing = new HashSet<>(wanted);
        missing.addAll(AMONG_MEMBERS);
        for (JsonNode rule : group.get().path("security_group_rules")) {
            if (rule.path("direction").asString("").equals("ingress") && !missing.remove(read(rule, id))) {
                cloud.delete(
                        Service.NETWORK,
                        "/security-group-rules/" + rule.path("id").asString(""));
            }
        }
        for (OpenPorts opening : missing) {
            add(id, opening);
        }
    }

    private void add(String group, OpenPorts opening) throws RemoteException, InterruptedException {
        TreeMap<String, Object> rule = new TreeMap<>(Map.of(
                "security_group_id",
                group,
                "direction",
                "ingress",
                "ethertype",
                opening.ofVersion6() ? "IPv6" : "IPv4",
                "protocol",
                opening.protocol(),
                "port_range_min",
                opening.first(),
                "port_range_max",
                opening.last()));
        if (opening.from().isEmpty()) {
            rule.put("remote_group_id", group);
        } else {
            rule.put("remote_ip_prefix", opening.from());
        }
        try {
            cloud.post(Service.NETWORK, "/security-group-rules", Map.of("security_group_rule", rule));
        } catch (OpenStackApiException refused) {
            // The rule may already exist, created by a request whose response was lost.
            if (!refused.kind().equals("SecurityGroupRuleExists")) {
                throw refused;
            }
        }
    }

    private static OpenPorts read(JsonNode rule, String group) {
        boolean members = rule.path("remote_group_id").asString("").equals(group);
        String from = members ? "" : rule.path("remote_ip_prefix").asString("anybody");
        return new OpenPorts(
                rule.path("protocol").asString(""),
                rule.path("port_range_min").asInt(0),
                rule.path("port_range_max").asInt(0),
                from);
    }

    /** Deletes the group unless a host still uses it. Returns whether the group is gone. */
    boolean removeUnused(Ownership owner) throws RemoteException, InterruptedException {
        Optional<JsonNode> group = of(owner);
        while (group.isPresent()) {
            try {
                cloud.delete(
                        Service.NETWORK,
                        "/security-groups/" + group.get().path("id").asString(""));
            } catch (OpenStackApiException refused) {
                if (refused.status() == 409) {
                    return false;
                }
                throw refused;
            }
            group = of(owner);
        }
        return true;
    }
}
