package io.skep.drivers.openstack;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Mocks the parts of the Neutron v2.0 API that hosts need, following the Networking API reference. */
final class FakeNeutron {

    private static final Map<String, Set<String>> KNOWN = Map.of(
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
    String full = "";

    private int numbers;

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

    Reply answer(Asked asked) {
        String[] words = asked.line().split(" /", 2);
        String many = words[1].replaceAll("/.*", "");
        String kind = many.replaceAll("s$", "").replace('-', '_');
        return switch (words[0] + (words[1].endsWith("/*") ? " one" : "")) {
            case "GET" -> Reply.of(200, many.replace('-', '_'), fitting(kind, asked.query()));
            case "POST" -> Reply.of(201, kind, create(kind, asked.body().path(kind)));
            case "PUT one" ->
                Reply.of(200, kind, change(kind, asked.id(), asked.body().path(kind)));
            case "DELETE one" -> delete(kind, asked.id());
            default -> throw new AssertionError("unexpected Neutron request: " + asked);
        };
    }

    private List<Map<String, Object>> fitting(String kind, Map<String, String> query) {
        List<Map<String, Object>> fitting = new ArrayList<>();
        for (Map<String, Object> object : all(kind)) {
            if (query.entrySet().stream()
                    .allMatch(each ->
                            Objects.toString(object.get(each.getKey()), "").equalsIgnoreCase(each.getValue()))) {
                TreeMap<String, Object> shown = new TreeMap<>(object);
                shown.put("security_group_rules", kind.equals("security_group") ? rulesOf(object) : List.of());
                fitting.add(shown);
            }
        }
        return fitting;
    }

    private List<Map<String, Object>> rulesOf(Map<String, Object> group) {
        return all("security_group_rule").stream()
                .filter(rule -> Objects.equals(rule.get("security_group_id"), group.get("id")))
                .toList();
    }

    private Map<String, Object> create(String kind, JsonNode wanted) {
        refuseUnknown(kind, wanted);
        if (kind.equals(full)) {
            throw Reply.neutron(409, "OverQuota", "Quota exceeded for resources: ['" + kind + "'].");
        }
        Map<String, Object> made = new TreeMap<>();
        wanted.properties()
                .forEach(entry -> made.put(entry.getKey(), Asked.JSON.convertValue(entry.getValue(), Object.class)));
        switch (kind) {
            case "port" -> need("network", text(made, "network_id"));
            case "floatingip" -> address(made);
            case "security_group_rule" -> refuseTwin(made);
            default -> {}
        }
        String id = kind.charAt(0) + "" + ++numbers;
        made.put("id", id);
        made.put("kind", kind);
        objects.put(id, made);
        return made;
    }

    private void address(Map<String, Object> made) {
        need("network", text(made, "floating_network_id"));
        need("port", text(made, "port_id"));
        if (all("floatingip").stream().anyMatch(each -> Objects.equals(each.get("port_id"), made.get("port_id")))) {
            throw Reply.neutron(409, "FloatingIPPortAlreadyAssociated", "The port has a floating IP already");
        }
        made.put("floating_ip_address", "203.0.113." + ++numbers);
    }

    private void refuseTwin(Map<String, Object> made) {
        for (Map<String, Object> rule : all("security_group_rule")) {
            if (made.entrySet().stream().allMatch(each -> each.getValue().equals(rule.get(each.getKey())))) {
                throw Reply.neutron(
                        409,
                        "SecurityGroupRuleExists",
                        "Security group rule already exists. Rule id is " + rule.get("id") + ".");
            }
        }
    }

    private Map<String, Object> change(String kind, String id, JsonNode wanted) {
        refuseUnknown(kind, wanted);
        Map<String, Object> object = need(kind, id);
        wanted.properties()
                .forEach(entry -> object.put(entry.getKey(), Asked.JSON.convertValue(entry.getValue(), Object.class)));
        return object;
    }

    private Reply delete(String kind, String id) {
        need(kind, id);
        if (kind.equals("security_group")) {
            if (all("port").stream()
                    .anyMatch(port ->
                            Objects.toString(port.get("security_groups")).matches(".*\\b" + id + "\\b.*"))) {
                throw Reply.neutron(409, "SecurityGroupInUse", "Security Group " + id + " in use.");
            }
            objects.values().removeIf(object -> id.equals(object.get("security_group_id")));
        }
        objects.remove(id);
        if (kind.equals("port")) {
            all("floatingip").stream()
                    .filter(each -> id.equals(each.get("port_id")))
                    .forEach(each -> each.put("port_id", ""));
        }
        return Reply.nothing(204);
    }

    /** Attaches a port to a server, as Nova does, and returns the port's address. */
    String plug(String id, String server) {
        Map<String, Object> port = need("port", id);
        if (!Objects.toString(port.get("device_id"), "").isEmpty()) {
            throw Reply.nova(409, "conflictingRequest", "Port " + id + " is still in use.");
        }
        port.put("device_id", server);
        return "10.0.0." + id.substring(1);
    }

    void release(String server) {
        all("port").stream()
                .filter(port -> server.equals(port.get("device_id")))
                .forEach(port -> port.put("device_id", ""));
    }

    private static String text(Map<String, Object> object, String name) {
        return Objects.toString(object.get(name), "");
    }

    private Map<String, Object> need(String kind, String id) {
        Map<String, Object> object = objects.get(id);
        if (object == null || !kind.equals(object.get("kind"))) {
            throw Reply.neutron(404, kind + "NotFound", kind + " " + id + " could not be found.");
        }
        return object;
    }

    private static void refuseUnknown(String kind, JsonNode wanted) {
        List<String> unknown = Asked.unknown(wanted, KNOWN.getOrDefault(kind, Set.of()));
        if (!unknown.isEmpty()) {
            throw Reply.neutron(
                    400, "HTTPBadRequest", "Unrecognized attribute(s) '" + String.join(", ", unknown) + "'");
        }
    }
}
