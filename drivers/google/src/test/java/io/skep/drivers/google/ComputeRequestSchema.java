package io.skep.drivers.google;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/**
 * Validates requests against the fields in the Compute Engine REST API (v1) reference, excluding output-only fields.
 * Like the real service, it rejects any field that is not listed.
 */
final class ComputeRequestSchema {

    private static final Map<String, Set<String>> FIELDS = Map.ofEntries(
            Map.entry(
                    "instance",
                    Set.of(
                            "name",
                            "description",
                            "machineType",
                            "labels",
                            "metadata",
                            "tags",
                            "networkInterfaces",
                            "disks",
                            "scheduling",
                            "hostname",
                            "serviceAccounts")),
            Map.entry("networkInterfaces", Set.of("network", "subnetwork", "networkIP", "accessConfigs")),
            Map.entry("accessConfigs", Set.of("name", "type", "natIP", "networkTier")),
            Map.entry(
                    "disks", Set.of("boot", "autoDelete", "deviceName", "initializeParams", "mode", "type", "source")),
            Map.entry("initializeParams", Set.of("diskName", "diskSizeGb", "diskType", "sourceImage", "labels")),
            Map.entry(
                    "scheduling",
                    Set.of(
                            "provisioningModel",
                            "instanceTerminationAction",
                            "onHostMaintenance",
                            "automaticRestart",
                            "preemptible")),
            Map.entry("serviceAccounts", Set.of("email", "scopes")),
            Map.entry("metadata", Set.of("fingerprint", "items")),
            Map.entry("items", Set.of("key", "value")),
            Map.entry("tags", Set.of("fingerprint", "items")),
            Map.entry("setLabels", Set.of("labels", "labelFingerprint")),
            Map.entry(
                    "firewall",
                    Set.of(
                            "name",
                            "description",
                            "network",
                            "priority",
                            "direction",
                            "sourceRanges",
                            "sourceTags",
                            "targetTags",
                            "allowed",
                            "denied")),
            Map.entry("allowed", Set.of("IPProtocol", "ports")),
            Map.entry("denied", Set.of("IPProtocol", "ports")));

    private ComputeRequestSchema() {}

    static void validate(String kind, JsonElement value) {
        if (value instanceof JsonArray array) {
            array.forEach(element -> validate(kind, element));
        } else if (value instanceof JsonObject object && !kind.equals("labels")) {
            for (var field : object.entrySet()) {
                if (!FIELDS.getOrDefault(kind, Set.of()).contains(field.getKey())) {
                    throw FakeComputeException.invalid("Invalid JSON payload received. Unknown name \"" + field.getKey()
                            + "\" at '" + kind + "': Cannot find field.");
                }
                validate(field.getKey(), field.getValue());
            }
        }
    }

    static void validateName(String name) {
        requireMatch("resource.name", name, "[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?");
    }

    static void requireMatch(String field, String value, String regex) {
        if (!value.matches(regex)) {
            throw FakeComputeException.invalid("Invalid value for field '" + field + "': '" + value
                    + "'. Must be a match of regex '" + regex + "'");
        }
    }

    /** Enforces the size limits of an instance's {@code tags} or {@code metadata}. */
    static void validateSize(String field, JsonObject object) {
        JsonArray items = object.get("items") instanceof JsonArray array ? array : new JsonArray();
        if (field.equals("tags")) {
            requireAtMost("resource.tags", items.size(), 64);
            return;
        }
        int total = 0;
        for (JsonElement item : items) {
            String key = FakeInstances.requireString(item.getAsJsonObject(), "key");
            int size = FakeInstances.requireString(item.getAsJsonObject(), "value")
                    .getBytes(StandardCharsets.UTF_8)
                    .length;
            requireMatch("resource.metadata", key, "[a-zA-Z0-9_-]{1,128}");
            requireAtMost("resource.metadata." + key, size, 256 * 1024);
            total += key.length() + size;
        }
        requireAtMost("resource.metadata", total, 512 * 1024);
    }

    private static void requireAtMost(String field, int size, int limit) {
        if (size > limit) {
            throw FakeComputeException.invalid("Value for field '" + field + "' is too large: maximum size " + limit
                    + "; actual size " + size + ".");
        }
    }

    static void validateLabels(JsonObject object) {
        if (object.get("labels") instanceof JsonObject labels) {
            requireAtMost("resource.labels", labels.size(), 64);
            for (var label : labels.entrySet()) {
                requireMatch("resource.labels", label.getKey(), "[a-z][-_a-z0-9]{0,62}");
                requireMatch("resource.labels", label.getValue().getAsString(), "[-_a-z0-9]{0,63}");
            }
        }
    }
}
