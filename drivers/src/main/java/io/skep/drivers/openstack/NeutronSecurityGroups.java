package io.skep.drivers.openstack;

import io.skep.drivers.openstack.OpenStackMetadata.OpenPorts;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudPorts;
import io.skep.plans.apply.Ownership;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.RemoteException;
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

    /** Returns whether a port is in the group, and the group has rules for the given ports and the swarm ports. */
    static boolean admits(JsonNode group, JsonNode port, Set<OpenPorts> ports) {
        boolean isMember = port.path("security_groups").valueStream().anyMatch(group.path("id")::equals);
        return isMember && missingRules(group, ports).isEmpty();
    }

    /** Adds the inbound rules that the given ports and the swarm ports lack. */
    void addRules(Ownership owner, Set<OpenPorts> desired) throws RemoteException, InterruptedException {
        Optional<JsonNode> group = find(owner);
        if (group.isPresent()) {
            addMissingRules(group.get(), desired);
        }
    }

    /** Updates the inbound rules to allow exactly the given ports and the swarm ports. */
    void syncRules(Ownership owner, Set<OpenPorts> desired) throws RemoteException, InterruptedException {
        Optional<JsonNode> group = find(owner);
        if (group.isEmpty()) {
            return;
        }
        Set<OpenPorts> allowed = withSwarmPorts(desired);
        for (JsonNode rule : inboundRules(group.get())) {
            if (!allowed.contains(parseRule(rule))) {
                client.delete("/security-group-rules/" + rule.path("id").asString(""));
            }
        }
        addMissingRules(group.get(), desired);
    }

    private void addMissingRules(JsonNode group, Set<OpenPorts> desired) throws RemoteException, InterruptedException {
        for (OpenPorts rule : missingRules(group, desired)) {
            addRule(group.path("id").asString(""), rule.ports(), rule.source());
        }
    }

    private static Set<OpenPorts> missingRules(JsonNode group, Set<OpenPorts> desired) {
        Set<OpenPorts> missing = withSwarmPorts(desired);
        inboundRules(group).forEach(rule -> missing.remove(parseRule(rule)));
        return missing;
    }

    private static Set<OpenPorts> withSwarmPorts(Set<OpenPorts> ports) {
        Set<OpenPorts> all = new HashSet<>(OpenPorts.of(CloudAccess.SWARM));
        ports.forEach(rule -> all.add(comparable(rule.ports(), rule.source())));
        return all;
    }

    private static List<JsonNode> inboundRules(JsonNode group) {
        return group.path("security_group_rules")
                .valueStream()
                .filter(rule -> rule.path("direction").asString("").equals("ingress"))
                .toList();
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

    private static OpenPorts parseRule(JsonNode rule) {
        boolean fromMembers = rule.path("remote_group_id").equals(rule.path("security_group_id"));
        // Neutron stores the range of all ports as no range.
        CloudPorts ports = CloudPorts.of(
                rule.path("protocol").asString(""),
                rule.path("port_range_min").asInt(1),
                rule.path("port_range_max").asInt(65535));
        return comparable(
                ports, fromMembers ? "" : rule.path("remote_ip_prefix").asString("anybody"));
    }

    /** Returns a rule that equals every other spelling of it. Neutron rewrites a source in its own way. */
    private static OpenPorts comparable(CloudPorts ports, String source) {
        return new OpenPorts(
                ports, Cidr.parse(source).map(Cidr::toCompressedString).orElse(source));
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
