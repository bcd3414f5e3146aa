package io.skep.drivers.openstack;

import io.skep.drivers.openstack.OpenStackMetadata.OpenPorts;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudPorts;
import io.skep.plans.apply.Ownership;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Manages a topology's security groups. All hosts are in the shared group, which allows swarm traffic among them. Each set of
 * openings has an access group, because a project's quota is too low for a group per host. Callers must serialize changes.
 */
record NeutronSecurityGroups(OpenStackClient client) {
    private static final Set<OpenPorts> SWARM = OpenPorts.of(CloudAccess.SWARM);

    /** Returns the shared group. */
    Optional<JsonNode> find(Ownership owner) throws RemoteException, InterruptedException {
        return find(OpenStackMetadata.description(owner));
    }

    private Optional<JsonNode> find(String description) throws RemoteException, InterruptedException {
        return client.findByDescription(description, "/security-groups", "security_groups").stream()
                .findFirst();
    }

    List<JsonNode> accessGroups(Ownership owner) throws RemoteException, InterruptedException {
        return client.list("/security-groups", "security_groups").stream()
                .filter(group -> group.path("description").asString("").startsWith(accessPrefix(owner)))
                .toList();
    }

    private static String accessPrefix(Ownership owner) {
        return OpenStackMetadata.description(owner) + " access ";
    }

    /** Creates the shared group if it is missing, and returns it. */
    JsonNode ensure(Ownership owner) throws RemoteException, InterruptedException {
        return ensure("skep-" + owner.topology(), OpenStackMetadata.description(owner));
    }

    private JsonNode ensure(String name, String description) throws RemoteException, InterruptedException {
        Map<String, Object> group = Map.of("name", name, "description", description);
        return client.findOrCreate(
                () -> find(description),
                () -> client.post("/security-groups", Map.of("security_group", group))
                        .path("security_group"));
    }

    /** Returns the ID of the group that has exactly these openings, which it creates or repairs. No openings need no group. */
    Optional<String> ensureAccess(Ownership owner, JsonNode shared, Set<OpenPorts> openings)
            throws RemoteException, InterruptedException {
        if (openings.isEmpty()) {
            return Optional.empty();
        }
        Set<OpenPorts> rules = comparable(openings);
        String text = rules.stream().map(OpenPorts::encode).sorted().collect(Collectors.joining(" "));
        String digest =
                Digests.hex("SHA-256", text.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
        JsonNode group = ensure("skep-" + owner.topology() + "-" + digest, accessPrefix(owner) + digest);
        syncRules(group, shared, rules);
        return Optional.of(id(group));
    }

    static String id(JsonNode group) {
        return group.path("id").asString("");
    }

    static boolean isMember(JsonNode port, JsonNode group) {
        return port.path("security_groups").valueStream().anyMatch(group.path("id")::equals);
    }

    /** Returns whether a port is in the shared group, and its groups have rules for the openings and the swarm ports. */
    static boolean admits(JsonNode shared, List<JsonNode> accessGroups, JsonNode port, Set<OpenPorts> openings) {
        Set<OpenPorts> rules = rulesOf(shared, shared);
        accessGroups.stream()
                .filter(group -> isMember(port, group))
                .forEach(group -> rules.addAll(rulesOf(group, shared)));
        return isMember(port, shared) && rules.containsAll(SWARM) && rules.containsAll(comparable(openings));
    }

    /** Returns what the shared group admits besides swarm traffic. {@link SharedOpeningsMigration} moves that out. */
    static Set<OpenPorts> sharedOpenings(JsonNode shared) {
        Set<OpenPorts> rules = rulesOf(shared, shared);
        rules.removeAll(SWARM);
        return rules;
    }

    /** Makes the shared group allow exactly the swarm ports and these openings. */
    void syncShared(JsonNode shared, Set<OpenPorts> openings) throws RemoteException, InterruptedException {
        Set<OpenPorts> rules = comparable(openings);
        rules.addAll(SWARM);
        syncRules(shared, shared, rules);
    }

    private void syncRules(JsonNode group, JsonNode shared, Set<OpenPorts> desired)
            throws RemoteException, InterruptedException {
        for (JsonNode rule : inboundRules(group)) {
            if (!desired.contains(parseRule(rule, shared))) {
                client.delete("/security-group-rules/" + id(rule));
            }
        }
        Set<OpenPorts> present = rulesOf(group, shared);
        for (OpenPorts rule : desired) {
            if (!present.contains(rule)) {
                addRule(id(group), id(shared), rule.ports(), rule.source());
            }
        }
    }

    private static Set<OpenPorts> rulesOf(JsonNode group, JsonNode shared) {
        return inboundRules(group).stream()
                .map(rule -> parseRule(rule, shared))
                .collect(Collectors.toCollection(HashSet::new));
    }

    static Set<OpenPorts> comparable(Set<OpenPorts> rules) {
        return rules.stream()
                .map(rule -> comparable(rule.ports(), rule.source()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static List<JsonNode> inboundRules(JsonNode group) {
        return group.path("security_group_rules")
                .valueStream()
                .filter(rule -> rule.path("direction").asString("").equals("ingress"))
                .toList();
    }

    private void addRule(String groupId, String sharedId, CloudPorts ports, String source)
            throws RemoteException, InterruptedException {
        TreeMap<String, Object> rule = new TreeMap<>(Map.ofEntries(
                Map.entry("security_group_id", groupId),
                Map.entry("direction", "ingress"),
                Map.entry("ethertype", source.contains(":") ? "IPv6" : "IPv4"),
                Map.entry("protocol", ports.protocol()),
                Map.entry("port_range_min", ports.first()),
                Map.entry("port_range_max", ports.last())));
        if (source.isEmpty()) {
            rule.put("remote_group_id", sharedId);
        } else {
            rule.put("remote_ip_prefix", source);
        }
        // The rule may already exist, created by a request whose response was lost.
        ApiException.tolerate(
                error -> error.reason().equals("SecurityGroupRuleExists"),
                () -> client.post("/security-group-rules", Map.of("security_group_rule", rule)));
    }

    private static OpenPorts parseRule(JsonNode rule, JsonNode shared) {
        boolean fromMembers = rule.path("remote_group_id").equals(shared.path("id"));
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

    /** Deletes the access groups that no host uses. */
    void removeUnusedAccess(Ownership owner, List<String> inUse) throws RemoteException, InterruptedException {
        for (JsonNode group : accessGroups(owner)) {
            if (!inUse.contains(id(group))) {
                deleteIfUnused(group);
            }
        }
    }

    /** Deletes the shared group unless a host still uses it. Returns whether the group is gone. */
    boolean removeIfUnused(Ownership owner) throws RemoteException, InterruptedException {
        for (Optional<JsonNode> group = find(owner); group.isPresent(); group = find(owner)) {
            if (!deleteIfUnused(group.get())) {
                return false;
            }
        }
        return true;
    }

    private boolean deleteIfUnused(JsonNode group) throws RemoteException, InterruptedException {
        return ApiException.tolerate(
                        error -> error.status() == 409, () -> client.delete("/security-groups/" + id(group)))
                .isPresent();
    }
}
