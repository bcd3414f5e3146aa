package io.skep.drivers.google;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The mock project's instances and their disks. Also simulates Google's guest agent. */
final class FakeInstances {

    private static final Pattern TERM = Pattern.compile("\\(labels\\.([-_a-z0-9]+) = \"([-_a-z0-9]*)\"\\)");
    private static final Pattern HOST_KEY = Pattern.compile("(?m)^host_key_line='(ssh-ed25519 [^']+)'$");

    /** Keyed by {@code zones/ZONE/instances/NAME}. */
    final Map<String, JsonObject> all = new TreeMap<>();

    private int made;

    JsonObject listed(String base, String filter) {
        Map<String, String> wanted = terms(filter);
        JsonObject items = new JsonObject();
        all.forEach((path, instance) -> {
            String zone = path.substring(0, path.indexOf("/instances/"));
            if (!items.has(zone)) {
                JsonObject scoped = new JsonObject();
                scoped.add("instances", new JsonArray());
                items.add(zone, scoped);
            }
            if (wanted.entrySet().stream().allMatch(each -> has(instance, each.getKey(), each.getValue()))) {
                items.getAsJsonObject(zone).getAsJsonArray("instances").add(instance);
            }
        });
        JsonObject list = new JsonObject();
        list.addProperty("kind", "compute#instanceAggregatedList");
        list.addProperty("id", "projects/acme/aggregated/instances");
        list.add("items", items);
        list.addProperty("selfLink", base + "aggregated/instances");
        return list;
    }

    private static Map<String, String> terms(String filter) {
        Map<String, String> terms = new TreeMap<>();
        Matcher term = TERM.matcher(filter);
        while (term.find()) {
            terms.put(term.group(1), term.group(2));
        }
        if (!term.replaceAll("").isBlank() || terms.isEmpty()) {
            throw Refused.invalid(
                    "Invalid value for field 'filter': '" + filter + "'. Invalid list filter expression.");
        }
        return terms;
    }

    private static boolean has(JsonObject instance, String label, String value) {
        return instance.get("labels") instanceof JsonObject labels
                && labels.has(label)
                && labels.get(label).getAsString().equals(value);
    }

    /** Validates a new instance and fills in the fields that the service assigns when provisioning starts. */
    void add(String base, String zone, JsonObject instance) {
        Shape.check("instance", instance);
        Shape.name(text(instance, "name"));
        Shape.labels(instance);
        Shape.matches(
                "resource.machineType", text(instance, "machineType"), "zones/" + zone + "/machineTypes/[-a-z0-9]+");
        if (instance.has("hostname")) {
            Shape.matches(
                    "resource.hostname",
                    text(instance, "hostname"),
                    "[a-z]([-a-z0-9]*[a-z0-9])?(\\.[a-z]([-a-z0-9]*[a-z0-9])?)+");
        }
        for (JsonElement tag : instance.getAsJsonObject("tags").getAsJsonArray("items")) {
            Shape.name(tag.getAsString());
        }
        JsonArray disks = instance.getAsJsonArray("disks");
        if (disks.isEmpty() || !disks.get(0).getAsJsonObject().get("boot").getAsBoolean()) {
            throw Refused.invalid("Invalid value for field 'resource.disks': ''. Boot disk must be specified.");
        }
        JsonObject network = instance.getAsJsonArray("networkInterfaces").get(0).getAsJsonObject();
        made++;
        network.addProperty("name", "nic0");
        network.addProperty("networkIP", "10.132.0." + (made + 1));
        address(network);
        instance.addProperty("kind", "compute#instance");
        instance.addProperty("id", Long.toString(made));
        instance.addProperty("zone", base + "zones/" + zone);
        instance.addProperty("machineType", base + text(instance, "machineType"));
        instance.addProperty("status", "PROVISIONING");
        renew(instance);
    }

    private void address(JsonObject network) {
        if (!(network.get("accessConfigs") instanceof JsonArray external)) {
            return;
        }
        JsonObject first = external.get(0).getAsJsonObject();
        String address = first.has("natIP") ? text(first, "natIP") : "203.0.113." + made;
        if (all.values().stream().anyMatch(other -> other.toString().contains("\"natIP\":\"" + address + "\""))) {
            throw new Refused(
                    400,
                    "resourceInUseByAnotherResource",
                    "Invalid value for field 'resource.networkInterfaces[0].accessConfigs[0].natIP': '" + address
                            + "'. The specified external IP address '" + address + "' is already in use.");
        }
        first.addProperty("natIP", address);
    }

    /** Updates the labels, tags or metadata, provided that the request has the current fingerprint. */
    void change(JsonObject instance, String verb, JsonObject body) {
        boolean labels = verb.equals("setLabels");
        String part = verb.substring(3).toLowerCase(java.util.Locale.ROOT);
        Shape.check(labels ? verb : part, body);
        JsonObject versioned = labels ? instance : instance.getAsJsonObject(part);
        String fingerprint = labels ? "labelFingerprint" : "fingerprint";
        if (!body.has(fingerprint) || !text(body, fingerprint).equals(text(versioned, fingerprint))) {
            throw new Refused(
                    412, "conditionNotMet", "Supplied fingerprint does not match current " + part + " fingerprint.");
        }
        if (labels) {
            Shape.labels(body);
        }
        instance.add(part, labels ? body.get("labels") : body);
        renew(instance);
    }

    private void renew(JsonObject instance) {
        made++;
        instance.addProperty("labelFingerprint", "l" + made);
        instance.getAsJsonObject("metadata").addProperty("fingerprint", "m" + made);
        instance.getAsJsonObject("tags").addProperty("fingerprint", "t" + made);
    }

    /** Returns the guest attributes that the startup script publishes once it has run. */
    JsonObject told(JsonObject instance) {
        Map<String, String> metadata = new TreeMap<>();
        for (JsonElement item : instance.getAsJsonObject("metadata").getAsJsonArray("items")) {
            metadata.put(text(item.getAsJsonObject(), "key"), text(item.getAsJsonObject(), "value"));
        }
        Matcher key = HOST_KEY.matcher(metadata.getOrDefault("startup-script", ""));
        if (!text(instance, "status").equals("RUNNING")
                || !"TRUE".equals(metadata.get("enable-guest-attributes"))
                || !metadata.getOrDefault("ssh-keys", "").contains(":ssh-ed25519 ")
                || !key.find()) {
            throw Refused.notFound("skep/");
        }
        JsonObject entry = new JsonObject();
        entry.addProperty("namespace", "skep");
        entry.addProperty("key", "host-key");
        entry.addProperty("value", key.group(1));
        JsonArray items = new JsonArray();
        items.add(entry);
        JsonObject value = new JsonObject();
        value.add("items", items);
        JsonObject attributes = new JsonObject();
        attributes.addProperty("kind", "compute#guestAttributes");
        attributes.addProperty("queryPath", "skep/");
        attributes.add("queryValue", value);
        return attributes;
    }

    static String text(JsonObject object, String field) {
        if (!object.has(field)) {
            throw Refused.invalid("Invalid value for field 'resource." + field + "': ''. It is required.");
        }
        return object.get(field).getAsString();
    }
}
