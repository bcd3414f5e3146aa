package io.skep.drivers.openstack;

import io.skep.drivers.openstack.OpenStackMetadata.OpenPorts;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudPorts;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import java.util.HashSet;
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

    Optional<JsonNode> find(Ownership owner) throws RemoteException, InterruptedException {
        return client
                .findByDescription(OpenStackMetadata.description(owner), "/security-groups", "security_groups")
                .stream()
                .findFirst();
    }

    /** Creates the group if it is missing and returns its ID. */
    String ensure(Ownership owner) throws RemoteException, InterruptedException {
        Map<String, Object> group =
                Map.of("name", "skep-" + owner.topology(), "description", OpenStackMetadata.description(owner));
        return client.findOrCreate(
                        () -> find(owner),
                        () -> client.post("/security-groups", Map.of("security_group", group))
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
        missing.addAll(OpenPorts.of(CloudAccess.SWARM));
        for (JsonNode rule : group.get().path("security_group_rules")) {
            if (rule.path("direction").asString("").equals("ingress") && !missing.remove(parseRule(rule, id))) {
                client.delete("/security-group-rules/" + rule.path("id").asString(""));
            }
        }
        for (OpenPorts rule : missing) {
            addRule(id, rule.ports(), rule.source());
        }
    }

    private void addRule(String groupId, CloudPorts ports, String source) throws RemoteException, InterruptedException {
        TreeMap<String, Object> rule = new TreeMap<>(Map.ofEntries(
                Map.entry("security_group_id", groupId),
                Map.entry("direction", "ingress"),
                Map.entry("ethertype", source.contains(":") ? "IPv6" : "IPv4"),
                Map.entry("protocol", ports.protocol()),
                Map.entry("port_range_min", ports.first()),
                Map.entry("port_range_max", ports.last())));
        if (source.isEmpty()) {
            rule.put("remote_group_id", groupId);
        } else {
            rule.put("remote_ip_prefix", source);
        }
        try {
            client.post("/security-group-rules", Map.of("security_group_rule", rule));
        } catch (ApiException e) {
            // The rule may already exist, created by a request whose response was lost.
            if (!e.reason().equals("SecurityGroupRuleExists")) {
                throw e;
            }
        }
    }

    private static OpenPorts parseRule(JsonNode rule, String groupId) {
        boolean fromMembers = rule.path("remote_group_id").asString("").equals(groupId);
        String source = fromMembers ? "" : rule.path("remote_ip_prefix").asString("anybody");
        return new OpenPorts(
                CloudPorts.of(
                        rule.path("protocol").asString(""),
                        rule.path("port_range_min").asInt(0),
                        rule.path("port_range_max").asInt(0)),
                source);
    }

    /** Deletes the group unless a host still uses it. Returns whether the group is gone. */
    boolean removeIfUnused(Ownership owner) throws RemoteException, InterruptedException {
        Optional<JsonNode> group = find(owner);
        while (group.isPresent()) {
            try {
                client.delete("/security-groups/" + group.get().path("id").asString(""));
            } catch (ApiException e) {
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
