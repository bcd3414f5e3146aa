package io.skep.drivers.google;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The firewall rules of the mock project's only network, {@code default}. */
final class FakeFirewalls {

    private static final Set<String> WITH_PORTS = Set.of("tcp", "udp", "sctp");

    final Map<String, JsonObject> all = new TreeMap<>();

    JsonObject listed() {
        JsonObject list = new JsonObject();
        list.addProperty("kind", "compute#firewallList");
        if (!all.isEmpty()) {
            JsonArray items = new JsonArray();
            all.values().forEach(items::add);
            list.add("items", items);
        }
        return list;
    }

    void add(String base, JsonObject rule) {
        Shape.check("firewall", rule);
        Shape.name(FakeInstances.text(rule, "name"));
        if (!FakeInstances.text(rule, "network").equals("global/networks/default")) {
            throw Refused.notFound("projects/acme/" + FakeInstances.text(rule, "network"));
        }
        if (rule.has("allowed") == rule.has("denied")) {
            throw Refused.invalid("Exactly one of 'allowed' and 'denied' must be set.");
        }
        if (!rule.has("sourceRanges") && !rule.has("sourceTags")) {
            throw Refused.invalid("At least one source must be set.");
        }
        for (JsonElement each : rule.getAsJsonArray(rule.has("allowed") ? "allowed" : "denied")) {
            JsonObject entry = each.getAsJsonObject();
            if (entry.has("ports") && !WITH_PORTS.contains(FakeInstances.text(entry, "IPProtocol"))) {
                throw Refused.invalid("Ports may only be specified on rules whose protocol is one of TCP, UDP, SCTP.");
            }
        }
        rule.addProperty("kind", "compute#firewall");
        rule.addProperty("network", base + FakeInstances.text(rule, "network"));
        rule.addProperty("disabled", false);
    }
}
