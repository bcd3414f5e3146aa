package io.skep.drivers.google;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.skep.drivers.contract.InjectedFaults;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The mock project's instances and their disks. Also simulates Google's guest agent. */
final class FakeInstances {

    private static final Pattern FILTER_TERM = Pattern.compile("\\(labels\\.([-_a-z0-9]+) = \"([-_a-z0-9]*)\"\\)");
    private static final Pattern HOST_KEY = Pattern.compile("(?m)^host_key_line='(ssh-ed25519 [^']+)'$");

    /** Keyed by {@code zones/ZONE/instances/NAME}. */
    final Map<String, JsonObject> byPath = new TreeMap<>();

    /** The paths of the disks that outlive their instance. */
    final Set<String> retainedDisks = new TreeSet<>();

    /** The guest attributes that were set explicitly, by instance name. */
    final Map<String, Map<String, String>> reportedAttributes = new TreeMap<>();

    /** Whether the mock reports the end of a first boot itself, as it does if no guest runs the script. */
    boolean simulatesFirstBoot = true;

    private final InjectedFaults faults;
    private int sequence;

    FakeInstances(InjectedFaults faults) {
        this.faults = faults;
    }

    /** Returns the instances that match a list filter, by path. */
    Map<String, JsonObject> matching(String filter) {
        Map<String, String> requiredLabels = parseFilter(filter);
        Map<String, JsonObject> matches = new TreeMap<>(byPath);
        matches.values()
                .removeIf(instance -> !requiredLabels.entrySet().stream()
                        .allMatch(label -> hasLabel(instance, label.getKey(), label.getValue())));
        return matches;
    }

    private static Map<String, String> parseFilter(String filter) {
        Map<String, String> terms = new TreeMap<>();
        Matcher term = FILTER_TERM.matcher(filter);
        while (term.find()) {
            terms.put(term.group(1), term.group(2));
        }
        if (!term.replaceAll("").isBlank() || terms.isEmpty()) {
            throw FakeComputeException.invalid(
                    "Invalid value for field 'filter': '" + filter + "'. Invalid list filter expression.");
        }
        return terms;
    }

    private static boolean hasLabel(JsonObject instance, String label, String value) {
        return instance.get("labels") instanceof JsonObject labels
                && labels.has(label)
                && labels.get(label).getAsString().equals(value);
    }

    /** Validates a new instance and fills in the fields that the service assigns when provisioning starts. */
    void add(String baseUrl, String zone, JsonObject instance) {
        ComputeRequestSchema.validate("instance", instance);
        ComputeRequestSchema.validateName(requireString(instance, "name"));
        ComputeRequestSchema.validateLabels(instance);
        ComputeRequestSchema.validateSize("tags", instance.getAsJsonObject("tags"));
        ComputeRequestSchema.validateSize("metadata", instance.getAsJsonObject("metadata"));
        ComputeRequestSchema.requireMatch(
                "resource.machineType",
                requireString(instance, "machineType"),
                "zones/" + zone + "/machineTypes/[-a-z0-9]+");
        if (instance.has("hostname")) {
            ComputeRequestSchema.requireMatch(
                    "resource.hostname",
                    requireString(instance, "hostname"),
                    "[a-z]([-a-z0-9]*[a-z0-9])?(\\.[a-z]([-a-z0-9]*[a-z0-9])?)+");
        }
        if (instance.getAsJsonObject("tags").get("items") instanceof JsonArray tags) {
            tags.forEach(tag -> ComputeRequestSchema.validateName(tag.getAsString()));
        }
        JsonArray disks = instance.getAsJsonArray("disks");
        if (disks.isEmpty() || !disks.get(0).getAsJsonObject().get("boot").getAsBoolean()) {
            throw FakeComputeException.invalid(
                    "Invalid value for field 'resource.disks': ''. Boot disk must be specified.");
        }
        JsonObject network = instance.getAsJsonArray("networkInterfaces").get(0).getAsJsonObject();
        sequence++;
        network.addProperty("name", "nic0");
        if (!network.has("subnetwork")) {
            network.addProperty(
                    "subnetwork", baseUrl + "regions/" + GoogleSettings.region(zone) + "/subnetworks/default");
        }
        network.addProperty("networkIP", "10.132.0." + (sequence + 1));
        assignExternalAddress(network);
        instance.addProperty("kind", "compute#instance");
        instance.addProperty("id", Long.toString(sequence));
        instance.addProperty("zone", baseUrl + "zones/" + zone);
        instance.addProperty("machineType", baseUrl + requireString(instance, "machineType"));
        instance.addProperty("status", "PROVISIONING");
        renewFingerprints(instance);
    }

    private void assignExternalAddress(JsonObject network) {
        if (!(network.get("accessConfigs") instanceof JsonArray accessConfigs)) {
            return;
        }
        JsonObject accessConfig = accessConfigs.get(0).getAsJsonObject();
        String address = accessConfig.has("natIP") ? requireString(accessConfig, "natIP") : "203.0.113." + sequence;
        if (byPath.values().stream().anyMatch(other -> other.toString().contains("\"natIP\":\"" + address + "\""))) {
            throw new FakeComputeException(
                    400,
                    "resourceInUseByAnotherResource",
                    "Invalid value for field 'resource.networkInterfaces[0].accessConfigs[0].natIP': '" + address
                            + "'. The specified external IP address '" + address + "' is already in use.");
        }
        accessConfig.addProperty("natIP", address);
    }

    /** Updates the labels, tags or metadata, provided that the request has the current fingerprint. */
    void update(JsonObject instance, String action, JsonObject body) {
        boolean isLabelUpdate = action.equals("setLabels");
        String field = action.substring(3).toLowerCase(java.util.Locale.ROOT);
        ComputeRequestSchema.validate(isLabelUpdate ? action : field, body);
        JsonObject versioned = isLabelUpdate ? instance : instance.getAsJsonObject(field);
        String fingerprint = isLabelUpdate ? "labelFingerprint" : "fingerprint";
        if (!body.has(fingerprint) || !requireString(body, fingerprint).equals(requireString(versioned, fingerprint))) {
            throw new FakeComputeException(
                    412, "conditionNotMet", "Supplied fingerprint does not match current " + field + " fingerprint.");
        }
        if (isLabelUpdate) {
            ComputeRequestSchema.validateLabels(body);
        } else {
            ComputeRequestSchema.validateSize(field, body);
        }
        instance.add(field, isLabelUpdate ? body.get("labels") : body);
        renewFingerprints(instance);
    }

    private void renewFingerprints(JsonObject instance) {
        sequence++;
        instance.addProperty("labelFingerprint", "l" + sequence);
        instance.getAsJsonObject("metadata").addProperty("fingerprint", "m" + sequence);
        instance.getAsJsonObject("tags").addProperty("fingerprint", "t" + sequence);
    }

    /** Gives a starting instance another ephemeral address, if that fault is active. */
    void renewAddress(JsonObject instance) {
        if (faults.changesAddressOnStart()) {
            sequence++;
            setPublicAddress(instance, "203.0.113." + sequence);
        }
    }

    static void setPublicAddress(JsonObject instance, String address) {
        if (primaryInterface(instance).get("accessConfigs") instanceof JsonArray accessConfigs) {
            accessConfigs.get(0).getAsJsonObject().addProperty("natIP", address);
        }
    }

    static JsonObject primaryInterface(JsonObject instance) {
        return instance.getAsJsonArray("networkInterfaces").get(0).getAsJsonObject();
    }

    static Map<String, String> metadata(JsonObject instance) {
        Map<String, String> metadata = new TreeMap<>();
        for (JsonElement item : instance.getAsJsonObject("metadata").getAsJsonArray("items")) {
            metadata.put(requireString(item.getAsJsonObject(), "key"), requireString(item.getAsJsonObject(), "value"));
        }
        return metadata;
    }

    /** Returns the guest attributes that the startup script publishes once it has run. */
    JsonObject guestAttributes(JsonObject instance) {
        Map<String, String> metadata = metadata(instance);
        Map<String, String> reported =
                new TreeMap<>(reportedAttributes.getOrDefault(requireString(instance, "name"), Map.of()));
        Matcher key = HOST_KEY.matcher(metadata.getOrDefault("startup-script", ""));
        if (simulatesFirstBoot && metadata.getOrDefault("ssh-keys", "").contains(":ssh-ed25519 ") && key.find()) {
            reported.put("host-key", key.group(1));
        }
        if (!requireString(instance, "status").equals("RUNNING")
                || !"TRUE".equals(metadata.get("enable-guest-attributes"))
                || reported.isEmpty()) {
            throw FakeComputeException.notFound("skep/");
        }
        JsonArray items = new JsonArray();
        reported.forEach((name, text) -> {
            JsonObject entry = new JsonObject();
            entry.addProperty("namespace", "skep");
            entry.addProperty("key", name);
            entry.addProperty("value", text);
            items.add(entry);
        });
        JsonObject value = new JsonObject();
        value.add("items", items);
        JsonObject attributes = new JsonObject();
        attributes.addProperty("kind", "compute#guestAttributes");
        attributes.addProperty("queryPath", "skep/");
        attributes.add("queryValue", value);
        return attributes;
    }

    static String requireString(JsonObject object, String field) {
        if (!object.has(field)) {
            throw FakeComputeException.invalid("Invalid value for field 'resource." + field + "': ''. It is required.");
        }
        return object.get(field).getAsString();
    }
}
