package io.skep.provision.engine.daemon;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.JsonValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maps an engine's spec to and from {@code /etc/docker/daemon.json}. skep manages the keys that the spec sets and
 * preserves all others. Key names follow "Daemon configuration file" in Docker's dockerd reference.
 */
public final class DaemonSettings {

    private static final String LABELS = "labels";
    private static final String OPTIONS = "options";

    /** Maps each attribute that corresponds to a single {@code daemon.json} key to that key. */
    private static final Map<String, String> KEYS_BY_ATTRIBUTE = Map.ofEntries(
            Map.entry("storage_driver", "storage-driver"),
            Map.entry("storage_opts", "storage-opts"),
            Map.entry("data_root", "data-root"),
            Map.entry("registry_mirrors", "registry-mirrors"),
            Map.entry("insecure_registries", "insecure-registries"),
            Map.entry("log_driver", "log-driver"),
            Map.entry("log_opts", "log-opts"),
            Map.entry(LABELS, LABELS));

    /** The keys that a running engine applies on reload. */
    private static final Set<String> RELOADABLE_KEYS =
            Set.of(LABELS, "registry-mirrors", "insecure-registries", "debug", "live-restore");

    /** The keys that point a TLS-enabled engine to its certificates and private key. */
    private static final SortedMap<String, String> TLS_FILE_KEYS = Collections.unmodifiableSortedMap(new TreeMap<>(
            Map.of("tlscacert", TlsFiles.AUTHORITIES, "tlscert", TlsFiles.CERTIFICATE, "tlskey", TlsFiles.KEY)));

    private static final String TLS_VERIFY = "tlsverify";

    private DaemonSettings() {}

    /** Returns the attribute that corresponds to a {@code daemon.json} key, if any. */
    public static Optional<String> attributeOf(String key) {
        return KEYS_BY_ATTRIBUTE.entrySet().stream()
                .filter(entry -> entry.getValue().equals(key))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the {@code daemon.json} key that corresponds to an attribute, if any. */
    public static Optional<String> keyOf(String attribute) {
        return Optional.ofNullable(KEYS_BY_ATTRIBUTE.get(attribute));
    }

    /**
     * Returns the desired content of {@code daemon.json}.
     *
     * @param current the current content, which is not modified
     * @param removedSettings the settings of the previous spec that this spec no longer has
     */
    public static ObjectNode merge(ObjectNode current, Entries spec, Entries removedSettings) {
        ObjectNode merged = current.deepCopy();
        removedSettings.entries().keySet().stream()
                .filter(name -> !name.equals(LABELS) && !spec.entries().containsKey(name))
                .forEach(
                        name -> Optional.ofNullable(KEYS_BY_ATTRIBUTE.get(name)).ifPresent(merged::remove));
        Values.entriesOf(removedSettings, OPTIONS).entries().keySet().forEach(merged::remove);
        KEYS_BY_ATTRIBUTE.forEach((name, key) -> {
            if (spec.entries().containsKey(name) && !name.equals(LABELS)) {
                putIfChanged(merged, key, JsonValues.toJson(spec.get(name)));
            }
        });
        Values.entriesOf(spec, OPTIONS)
                .entries()
                .forEach((key, value) -> putIfChanged(merged, key, JsonValues.toJson(value)));
        LogLimit.removeOnDriverChange(current, merged, spec);
        removeClassicDriver(merged, spec);
        mergeLabels(merged, Values.textMapOf(spec, LABELS), Values.entriesOf(removedSettings, LABELS));
        if (spec.get(EngineSpec.TLS) instanceof Entries) {
            putIfChanged(merged, TLS_VERIFY, merged.booleanNode(true));
            TLS_FILE_KEYS.forEach((key, path) -> putIfChanged(merged, key, merged.stringNode(path)));
        } else if (removedSettings.get(EngineSpec.TLS) instanceof Entries) {
            merged.remove(TLS_VERIFY);
            TLS_FILE_KEYS.keySet().forEach(merged::remove);
        }
        return merged;
    }

    /**
     * Returns the file's values for the attributes that a spec sets, under their attribute names. Labels and options
     * that the spec does not set are unmanaged and left out.
     */
    public static Entries observe(ObjectNode file, Entries managed) {
        TreeMap<String, Value> observed = new TreeMap<>();
        KEYS_BY_ATTRIBUTE.forEach((name, key) -> {
            if (managed.entries().containsKey(name) && file.has(key)) {
                observed.put(
                        name,
                        name.equals(LABELS)
                                ? observeLabels(file, Values.entriesOf(managed, LABELS))
                                : JsonValues.fromJson(file.path(key)));
            }
        });
        TreeMap<String, Value> options = new TreeMap<>();
        Values.entriesOf(managed, OPTIONS).entries().keySet().stream()
                .filter(file::has)
                .forEach(key -> options.put(key, JsonValues.fromJson(file.path(key))));
        if (!options.isEmpty()) {
            observed.put(OPTIONS, new Entries(options));
        }
        return new Entries(observed);
    }

    /** Returns whether a {@code daemon.json} key configures TLS. */
    public static boolean isTlsKey(String key) {
        return key.equals(TLS_VERIFY) || TLS_FILE_KEYS.containsKey(key) || key.equals(EngineSpec.TLS);
    }

    /** Returns whether the file requires client certificates and refers to the TLS files that skep writes. */
    public static boolean requiresClientCertificates(ObjectNode file) {
        return file.path(TLS_VERIFY).asBoolean(false)
                && TLS_FILE_KEYS.entrySet().stream()
                        .allMatch(
                                entry -> file.path(entry.getKey()).asString("").equals(entry.getValue()));
    }

    /** Returns the keys whose values differ between two files. */
    public static Set<String> changedKeys(ObjectNode before, ObjectNode after) {
        TreeSet<String> keys = new TreeSet<>();
        before.propertyNames().forEach(keys::add);
        after.propertyNames().forEach(keys::add);
        keys.removeIf(key -> before.path(key).equals(after.path(key)));
        return keys;
    }

    /** Returns whether a running engine can apply changes to all these keys without a restart. */
    public static boolean isReloadable(Set<String> keys) {
        return RELOADABLE_KEYS.containsAll(keys);
    }

    /**
     * Returns {@code after}, plus each reloadable key that only {@code before} has, set to an empty
     * list or false. A reload ignores a missing key, so this is the way to clear that key in a
     * running engine.
     */
    static ObjectNode withRemovedKeysEmpty(ObjectNode before, ObjectNode after) {
        ObjectNode result = after.deepCopy();
        for (String key : before.propertyNames()) {
            if (!after.has(key) && RELOADABLE_KEYS.contains(key)) {
                result.set(key, before.path(key).isArray() ? result.arrayNode() : result.booleanNode(false));
            }
        }
        return result;
    }

    /** An engine that is to use containerd's image store does not start with the driver that skep chose for its data root. */
    private static void removeClassicDriver(ObjectNode file, Entries spec) {
        if (file.path("features").path("containerd-snapshotter").asBoolean(false)
                && file.path("storage-driver").asString("").equals("overlay2")
                && Values.entriesOf(spec, OPTIONS).entries().containsKey("features")
                && !spec.entries().containsKey("storage_driver")) {
            file.remove("storage-driver");
        }
    }

    private static void putIfChanged(ObjectNode file, String key, JsonNode value) {
        if (!file.path(key).equals(value)) {
            file.set(key, value);
        }
    }

    /**
     * Updates the labels in a file: sets the desired ones, deletes the removed ones, and keeps all
     * others in their order.
     */
    static void mergeLabels(ObjectNode file, SortedMap<String, String> desired, Entries removedSettings) {
        if (desired.isEmpty() && removedSettings.entries().isEmpty()) {
            return;
        }
        List<String> labels = new ArrayList<>();
        TreeMap<String, String> missing = new TreeMap<>(desired);
        for (JsonNode label : file.path(LABELS)) {
            String name = label.asString("").split("=", 2)[0];
            String desiredValue = missing.remove(name);
            if (desiredValue != null) {
                labels.add(name + "=" + desiredValue);
            } else if (!removedSettings.entries().containsKey(name) && !desired.containsKey(name)) {
                labels.add(label.asString(""));
            }
        }
        missing.forEach((name, text) -> labels.add(name + "=" + text));
        if (labels.isEmpty()) {
            file.remove(LABELS);
        } else {
            ArrayNode array = file.arrayNode();
            labels.forEach(array::add);
            putIfChanged(file, LABELS, array);
        }
    }

    private static Entries observeLabels(ObjectNode file, Entries managed) {
        TreeMap<String, String> labels = new TreeMap<>();
        for (JsonNode label : file.path(LABELS)) {
            String[] parts = label.asString("").split("=", 2);
            if (managed.entries().containsKey(parts[0])) {
                labels.put(parts[0], parts.length == 2 ? parts[1] : "");
            }
        }
        return Values.textEntries(labels);
    }
}
