package io.skep.drivers.google;

import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.Items;
import com.google.cloud.compute.v1.Metadata;
import io.skep.drivers.HostTag;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The metadata of a host's instance: its marks, who may log in, the public half of its host key, and what the user wants there. */
record InstanceMetadata(Map<String, String> texts) {

    static final String HOST_KEY = GoogleLabels.PREFIX + "host-key";
    static final String USER = GoogleLabels.PREFIX + "user";
    static final String SETTINGS = GoogleLabels.PREFIX + "settings";

    /** Names of what the user wants there, so that what is no longer wanted goes and what others put there stays. */
    private static final String WRITTEN = GoogleLabels.PREFIX + "written";

    private static final String SSH_KEYS = "ssh-keys";
    private static final String GUEST_ATTRIBUTES = "enable-guest-attributes";

    static InstanceMetadata of(Instance instance) {
        return new InstanceMetadata(GoogleLabels.metadata(instance));
    }

    /** What a host has for as long as it is there. */
    static InstanceMetadata lasting(HostTag tag, GoogleSettings settings, String hostKeyLine, String loginLine) {
        TreeMap<String, String> texts = new TreeMap<>(Values.textMapOf(settings.written(), "metadata"));
        texts.put(WRITTEN, String.join(",", texts.keySet()));
        texts.putAll(GoogleLabels.metadata(tag));
        texts.put(HOST_KEY, hostKeyLine);
        texts.put(USER, settings.user());
        texts.put(SETTINGS, SettingsJson.of(settings.written()));
        texts.put(SSH_KEYS, settings.user() + ":" + loginLine);
        // With OS Login, which a whole project may have on, Google's agent would not look at ssh-keys.
        texts.put("enable-oslogin", "FALSE");
        return new InstanceMetadata(texts);
    }

    /** This with the script of the first start and the leave to tell of its end. */
    InstanceMetadata withScript(String script) {
        TreeMap<String, String> more = new TreeMap<>(texts);
        more.put(StartupScript.KEY, script);
        more.put(GUEST_ATTRIBUTES, "TRUE");
        return new InstanceMetadata(more);
    }

    /** Whether the first start is not over, or its script with the private host key still stands there. */
    boolean starting() {
        return texts.containsKey(StartupScript.KEY);
    }

    /** This made what it shall be; what others put there stays. */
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

    /** As Google wants it; the fingerprint says which version it takes the place of. */
    Metadata message(String fingerprint) {
        Metadata.Builder metadata = Metadata.newBuilder();
        texts.forEach(
                (key, value) -> metadata.addItems(Items.newBuilder().setKey(key).setValue(value)));
        return fingerprint.isEmpty()
                ? metadata.build()
                : metadata.setFingerprint(fingerprint).build();
    }
}
