package io.skep.drivers.google;

import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.Items;
import com.google.cloud.compute.v1.Metadata;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The metadata of a host's instance: its ownership tags, the authorized SSH key, the public host key and the user's own
 * entries.
 */
record InstanceMetadata(Map<String, String> entries) {

    static final String HOST_KEY = GoogleLabels.PREFIX + "host-key";
    static final String USER = GoogleLabels.PREFIX + "user";
    static final String SETTINGS = GoogleLabels.PREFIX + "settings";

    /**
     * The key that lists the user's own metadata keys. It lets skep delete entries that were removed from the topology
     * while keeping entries added outside skep.
     */
    private static final String USER_KEYS = GoogleLabels.PREFIX + "written";

    private static final String SSH_KEYS = "ssh-keys";
    private static final String GUEST_ATTRIBUTES = "enable-guest-attributes";

    static InstanceMetadata of(Instance instance) {
        return new InstanceMetadata(GoogleLabels.readMetadata(instance));
    }

    /** Returns the metadata that a host keeps for its whole lifetime. */
    static InstanceMetadata permanent(HostTag tag, Entries given, String hostKeyLine, String authorizedKeyLine) {
        GoogleSettings settings = GoogleSettings.of(given);
        TreeMap<String, String> entries = new TreeMap<>(settings.metadata());
        entries.put(USER_KEYS, String.join(",", entries.keySet()));
        entries.putAll(GoogleLabels.metadata(tag));
        entries.put(HOST_KEY, hostKeyLine);
        entries.put(USER, settings.user());
        entries.put(SETTINGS, encode(given));
        entries.put(SSH_KEYS, settings.user() + ":" + authorizedKeyLine);
        // OS Login can be enabled for a whole project, and would make Google's guest agent ignore ssh-keys.
        entries.put("enable-oslogin", "FALSE");
        return new InstanceMetadata(entries);
    }

    /**
     * Returns a copy that has the startup script and enables guest attributes, which the script uses to report that it
     * has finished.
     */
    InstanceMetadata withStartupScript(String script) {
        TreeMap<String, String> updated = new TreeMap<>(entries);
        updated.put(StartupScript.METADATA_KEY, script);
        updated.put(GUEST_ATTRIBUTES, "TRUE");
        return new InstanceMetadata(updated);
    }

    /**
     * Returns whether the startup script, which contains the private host key, is still present. It is removed after
     * the first boot has finished.
     */
    boolean hasStartupScript() {
        return entries.containsKey(StartupScript.METADATA_KEY);
    }

    /** Returns a copy that is updated to the desired metadata. Entries added outside skep are kept. */
    InstanceMetadata updatedTo(InstanceMetadata desired) {
        TreeMap<String, String> updated = new TreeMap<>(entries);
        updated.keySet().removeAll(List.of(entries.getOrDefault(USER_KEYS, "").split(",")));
        updated.remove(StartupScript.METADATA_KEY);
        updated.remove(GUEST_ATTRIBUTES);
        updated.putAll(desired.entries);
        return new InstanceMetadata(updated);
    }

    /** Returns a copy with the current login key in place of the retired ones. Keys that were added outside skep are kept. */
    InstanceMetadata withLoginKey(LoginKey key) {
        List<String> retired = key.retiredLines();
        TreeMap<String, String> updated = new TreeMap<>(entries);
        updated.put(
                SSH_KEYS,
                Stream.concat(
                                Stream.of(get(USER) + ":" + key.ensure()),
                                get(SSH_KEYS).lines())
                        .filter(line -> retired.stream().noneMatch(line::contains))
                        .distinct()
                        .collect(Collectors.joining("\n")));
        return new InstanceMetadata(updated);
    }

    String get(String key) {
        return entries.getOrDefault(key, "");
    }

    /** Converts this metadata to the API's type. The fingerprint identifies the version that it replaces. */
    Metadata toApiMetadata(String fingerprint) {
        Metadata.Builder metadata = Metadata.newBuilder();
        entries.forEach(
                (key, value) -> metadata.addItems(Items.newBuilder().setKey(key).setValue(value)));
        return fingerprint.isEmpty()
                ? metadata.build()
                : metadata.setFingerprint(fingerprint).build();
    }

    /**
     * Converts settings to the JSON from which a lost state can be recovered. Omits values that are or may be secret, and
     * the jump host, whose key file differs from user to user.
     */
    static String encode(Entries settings) {
        return toJson(Parts.withoutKeys(settings, Set.of("metadata", "user_data", "jump")::contains))
                .toString();
    }

    /** Returns the settings that the instance was last updated with. */
    Entries settings() {
        String json = get(SETTINGS);
        return !json.isEmpty() && JsonDecoder.decode(json) instanceof Entries settings ? settings : Entries.NONE;
    }

    private static JsonElement toJson(Value value) {
        return switch (value) {
            case Value.Text(String text) -> new JsonPrimitive(text);
            case Value.Numeric number -> new JsonPrimitive(number.number());
            case Value.Bool(boolean bool) -> new JsonPrimitive(bool);
            case Value.Items(var items) -> {
                JsonArray array = new JsonArray();
                items.forEach(item -> array.add(toJson(item)));
                yield array;
            }
            case Value.Unique(var members) -> {
                JsonArray array = new JsonArray();
                members.forEach(array::add);
                yield array;
            }
            case Entries(var entries) -> {
                JsonObject object = new JsonObject();
                entries.forEach((key, entryValue) -> {
                    JsonElement element = toJson(entryValue);
                    if (!element.isJsonNull()) {
                        object.add(key, element);
                    }
                });
                yield object;
            }
            case Value.Nothing _, Value.Later _, Value.Secret _, Value.Masked _ -> JsonNull.INSTANCE;
        };
    }
}
