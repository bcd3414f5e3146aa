package io.skep.drivers.openstack;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Mocks the parts of the Neutron v2.0 API that hosts need, following the Networking API reference and Neutron 26. */
final class FakeNeutron {

    private static final Map<String, Set<String>> ALLOWED_FIELDS = Map.of(
            "port", Set.of("network_id", "name", "description", "security_groups"),
            "floatingip", Set.of("floating_network_id", "port_id", "description"),
            "security_group", Set.of("name", "description"),
            "security_group_rule",
                    Set.of(
                            "security_group_id",
                            "direction",
                            "ethertype",
                            "protocol",
                            "port_range_min",
                            "port_range_max",
                            "remote_group_id",
                            "remote_ip_prefix"));

    /** All resources by ID. The {@code kind} entry holds a resource's type. */
    final Map<String, Map<String, Object>> objects = new TreeMap<>();

    /** The resource type whose quota is exhausted. */
    String exhaustedKind = "";

    /** The project's quota of floating IPs, or -1 for none. */
    int maxFloatingIps = -1;

    /** The networks that no router connects to the external one. */
    final Set<String> unrouted = new TreeSet<>();

    private int lastId;

    FakeNeutron() {
        objects.put(
                "inner",
                new TreeMap<>(Map.of("id", "inner", "name", "inner", "kind", "network", "router:external", false)));
        objects.put(
                "outer",
                new TreeMap<>(Map.of("id", "outer", "name", "world", "kind", "network", "router:external", true)));
    }

    List<Map<String, Object>> all(String kind) {
        return objects.values().stream()
                .filter(object -> kind.equals(object.get("kind")))
                .toList();
    }

    Reply handle(FakeOpenStackRequest request) {
        if (request.requestLine().equals("GET /quotas/*/details")) {
            Map<String, Integer> floatingIps =
                    Map.of("limit", maxFloatingIps, "used", all("floatingip").size());
            return Reply.of(200, "quota", Map.of("floatingip", floatingIps));
        }
        String[] parts = request.requestLine().split(" /", 2);
        String collection = parts[1].replaceAll("/.*", "");
        String kind = collection.replaceAll("s$", "").replace('-', '_');
        return switch (parts[0] + (parts[1].endsWith("/*") ? " one" : "")) {
            case "GET" -> Reply.of(200, collection.replace('-', '_'), list(kind, request.query()));
            case "POST" -> Reply.of(201, kind, create(kind, request.body().path(kind)));
            case "PUT one" ->
                Reply.of(200, kind, update(kind, request.id(), request.body().path(kind)));
            case "DELETE one" -> delete(kind, request.id());
            default -> throw new AssertionError("unexpected Neutron request: " + request);
        };
    }

    private List<Map<String, Object>> list(String kind, Map<String, String> query) {
        List<Map<String, Object>> matches = new ArrayList<>();
        for (Map<String, Object> object : all(kind)) {
            if (query.entrySet().stream()
                    .filter(each -> !each.getKey().equals("marker"))
                    .allMatch(each ->
                            Objects.toString(object.get(each.getKey()), "").equalsIgnoreCase(each.getValue()))) {
                TreeMap<String, Object> view = new TreeMap<>(object);
                view.put("security_group_rules", kind.equals("security_group") ? rulesOf(object) : List.of());
                matches.add(view);
            }
        }
        return matches;
    }

    private List<Map<String, Object>> rulesOf(Map<String, Object> group) {
        return all("security_group_rule").stream()
                .filter(rule -> Objects.equals(rule.get("security_group_id"), group.get("id")))
                .toList();
    }

    private Map<String, Object> create(String kind, JsonNode body) {
        rejectUnknownFields(kind, body);
        if (kind.equals(exhaustedKind)) {
            throw Reply.neutronError(409, "OverQuota", "Quota exceeded for resources: ['" + kind + "'].");
        }
        Map<String, Object> resource = new TreeMap<>();
        body.properties()
                .forEach(entry -> resource.put(
                        entry.getKey(), FakeOpenStackRequest.JSON.convertValue(entry.getValue(), Object.class)));
        switch (kind) {
            case "port" -> require("network", text(resource, "network_id"));
            case "floatingip" -> initFloatingIp(resource);
            case "security_group_rule" -> rejectDuplicateRule(normalize(resource));
            default -> {}
        }
        String id = kind.charAt(0) + "" + ++lastId;
        resource.put("id", id);
        resource.put("kind", kind);
        objects.put(id, resource);
        return resource;
    }

    private void initFloatingIp(Map<String, Object> resource) {
        require("network", text(resource, "floating_network_id"));
        if (unrouted.contains(text(require("port", text(resource, "port_id")), "network_id"))) {
            throw Reply.neutronError(
                    404, "ExternalGatewayForFloatingIPNotFound", "External network is not reachable from subnet.");
        }
        if (all("floatingip").stream().anyMatch(each -> Objects.equals(each.get("port_id"), resource.get("port_id")))) {
            throw Reply.neutronError(409, "FloatingIPPortAlreadyAssociated", "The port has a floating IP already");
        }
        resource.put("floating_ip_address", "203.0.113." + ++lastId);
    }

    /** Neutron stores the range of all ports as no range, and an IPv6 source in lowercase and compressed. */
    private static Map<String, Object> normalize(Map<String, Object> rule) {
        if (text(rule, "port_range_min").equals("1")
                && text(rule, "port_range_max").equals("65535")) {
            rule.keySet().removeAll(Set.of("port_range_min", "port_range_max"));
        }
        rule.computeIfPresent(
                "remote_ip_prefix",
                (_, source) -> source.toString().toLowerCase(Locale.ROOT).replace(":0::", "::"));
        return rule;
    }

    private void rejectDuplicateRule(Map<String, Object> resource) {
        for (Map<String, Object> rule : all("security_group_rule")) {
            if (resource.entrySet().stream().allMatch(each -> each.getValue().equals(rule.get(each.getKey())))) {
                throw Reply.neutronError(
                        409,
                        "SecurityGroupRuleExists",
                        "Security group rule already exists. Rule id is " + rule.get("id") + ".");
            }
        }
    }

    private Map<String, Object> update(String kind, String id, JsonNode body) {
        rejectUnknownFields(kind, body);
        Map<String, Object> object = require(kind, id);
        body.properties()
                .forEach(entry -> object.put(
                        entry.getKey(), FakeOpenStackRequest.JSON.convertValue(entry.getValue(), Object.class)));
        return object;
    }

    private Reply delete(String kind, String id) {
        require(kind, id);
        if (kind.equals("security_group")) {
            if (all("port").stream()
                    .anyMatch(port ->
                            Objects.toString(port.get("security_groups")).matches(".*\\b" + id + "\\b.*"))) {
                throw Reply.neutronError(409, "SecurityGroupInUse", "Security Group " + id + " in use.");
            }
            objects.values().removeIf(object -> id.equals(object.get("security_group_id")));
        }
        objects.remove(id);
        if (kind.equals("port")) {
            all("floatingip").stream()
                    .filter(each -> id.equals(each.get("port_id")))
                    .forEach(each -> each.put("port_id", ""));
        }
        return Reply.empty(204);
    }

    /** Attaches a port to a server, as Nova does, and returns the port's address. */
    String attachPort(String id, String server) {
        Map<String, Object> port = require("port", id);
        if (!Objects.toString(port.get("device_id"), "").isEmpty()) {
            throw Reply.novaError(409, "conflictingRequest", "Port " + id + " is still in use.");
        }
        port.put("device_id", server);
        port.put("fixed_ips", List.of(Map.of("subnet_id", "subnet-of-" + port.get("network_id"))));
        return "10.0.0." + id.substring(1);
    }

    void detachPorts(String server) {
        all("port").stream()
                .filter(port -> server.equals(port.get("device_id")))
                .forEach(port -> port.put("device_id", ""));
    }

    private static String text(Map<String, Object> object, String name) {
        return Objects.toString(object.get(name), "");
    }

    private Map<String, Object> require(String kind, String id) {
        Map<String, Object> object = objects.get(id);
        if (object == null || !kind.equals(object.get("kind"))) {
            throw Reply.neutronError(404, kind + "NotFound", kind + " " + id + " could not be found.");
        }
        return object;
    }

    private static void rejectUnknownFields(String kind, JsonNode body) {
        List<String> unknown = FakeOpenStackRequest.unknownFields(body, ALLOWED_FIELDS.getOrDefault(kind, Set.of()));
        if (!unknown.isEmpty()) {
            throw Reply.neutronError(
                    400, "HTTPBadRequest", "Unrecognized attribute(s) '" + String.join(", ", unknown) + "'");
        }
    }

    /** Changes the address of a server's floating IP, and returns whether it has one. */
    boolean setFloatingAddress(String server, String address) {
        List<Map<String, Object>> floatingIps = all("floatingip").stream()
                .filter(ip -> server.equals(
                        objects.getOrDefault(text(ip, "port_id"), Map.of()).get("device_id")))
                .toList();
        floatingIps.forEach(ip -> ip.put("floating_ip_address", address));
        return !floatingIps.isEmpty();
    }
}
