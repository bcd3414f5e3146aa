package io.skep.drivers.google;

import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.Items;
import com.google.cloud.compute.v1.Metadata;
import io.skep.drivers.HostTag;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The metadata of a host's instance: its ownership tags, the authorized SSH key, the public host key and the user's own
 * entries.
 */
record InstanceMetadata(Map<String, String> texts) {

    static final String HOST_KEY = GoogleLabels.PREFIX + "host-key";
    static final String USER = GoogleLabels.PREFIX + "user";
    static final String SETTINGS = GoogleLabels.PREFIX + "settings";

    /**
     * The key that lists the user's own metadata keys. It lets skep delete entries that were removed from the topology
     * while keeping entries added outside skep.
     */
    private static final String WRITTEN = GoogleLabels.PREFIX + "written";

    private static final String SSH_KEYS = "ssh-keys";
    private static final String GUEST_ATTRIBUTES = "enable-guest-attributes";

    static InstanceMetadata of(Instance instance) {
        return new InstanceMetadata(GoogleLabels.metadata(instance));
    }

    /** Returns the metadata that a host keeps for its whole lifetime. */
    static InstanceMetadata lasting(HostTag tag, GoogleSettings settings, String hostKeyLine, String loginLine) {
        TreeMap<String, String> texts = new TreeMap<>(Values.textMapOf(settings.written(), "metadata"));
        texts.put(WRITTEN, String.join(",", texts.keySet()));
        texts.putAll(GoogleLabels.metadata(tag));
        texts.put(HOST_KEY, hostKeyLine);
        texts.put(USER, settings.user());
        texts.put(SETTINGS, SettingsJson.of(settings.written()));
        texts.put(SSH_KEYS, settings.user() + ":" + loginLine);
        // OS Login can be enabled for a whole project, and would make Google's guest agent ignore ssh-keys.
        texts.put("enable-oslogin", "FALSE");
        return new InstanceMetadata(texts);
    }

    /**
     * Returns a copy that has the startup script and enables guest attributes, which the script uses to report that it
     * has finished.
     */
    InstanceMetadata withScript(String script) {
        TreeMap<String, String> more = new TreeMap<>(texts);
        more.put(StartupScript.KEY, script);
        more.put(GUEST_ATTRIBUTES, "TRUE");
        return new InstanceMetadata(more);
    }

    /**
     * Returns whether the startup script, which contains the private host key, is still present. It is removed after
     * the first boot has finished.
     */
    boolean starting() {
        return texts.containsKey(StartupScript.KEY);
    }

    /** Returns a copy that is updated to the desired metadata. Entries added outside skep are kept. */
    InstanceMetadata turnedInto(InstanceMetadata wanted) {
        TreeMap<String, String> turned = new TreeMap<>(texts);
        turned.keySet().removeAll(List.of(texts.getOrDefault(WRITTEN, "").split(",")));
        turned.remove(StartupScript.KEY);
        turned.remove(GUEST_ATTRIBUTES);
        turned.putAll(wanted.texts);
        return new InstanceMetadata(turned);
    }

    String text(String key) {
        return texts.getOrDefault(key, "");
    }

    /** Converts this metadata to the API's type. The fingerprint identifies the version that it replaces. */
    Metadata message(String fingerprint) {
        Metadata.Builder metadata = Metadata.newBuilder();
        texts.forEach(
                (key, value) -> metadata.addItems(Items.newBuilder().setKey(key).setValue(value)));
        return fingerprint.isEmpty()
                ? metadata.build()
                : metadata.setFingerprint(fingerprint).build();
    }
}
