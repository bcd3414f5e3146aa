package io.skep.drivers.google;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The firewall rules of the mock project's only network, {@code default}. */
final class FakeFirewalls {

    private static final Set<String> PROTOCOLS_WITH_PORTS = Set.of("tcp", "udp", "sctp");

    final Map<String, JsonObject> byPath = new TreeMap<>();

    void add(String baseUrl, JsonObject rule) {
        ComputeRequestSchema.validate("firewall", rule);
        ComputeRequestSchema.validateName(FakeInstances.requireString(rule, "name"));
        if (!FakeInstances.requireString(rule, "network").equals("global/networks/default")) {
            throw FakeComputeException.notFound("projects/acme/" + FakeInstances.requireString(rule, "network"));
        }
        if (rule.has("allowed") == rule.has("denied")) {
            throw FakeComputeException.invalid("Exactly one of 'allowed' and 'denied' must be set.");
        }
        if (!rule.has("sourceRanges") && !rule.has("sourceTags")) {
            throw FakeComputeException.invalid("At least one source must be set.");
        }
        for (JsonElement element : rule.getAsJsonArray(rule.has("allowed") ? "allowed" : "denied")) {
            JsonObject entry = element.getAsJsonObject();
            if (entry.has("ports")
                    && !PROTOCOLS_WITH_PORTS.contains(FakeInstances.requireString(entry, "IPProtocol"))) {
                throw FakeComputeException.invalid(
                        "Ports may only be specified on rules whose protocol is one of TCP, UDP, SCTP.");
            }
        }
        rule.addProperty("kind", "compute#firewall");
        rule.addProperty("network", baseUrl + FakeInstances.requireString(rule, "network"));
        rule.addProperty("disabled", false);
    }
}
