package io.skep.drivers.jclouds;

import io.skep.drivers.CloudInit;
import io.skep.drivers.SshKey;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a provider accepts as metadata and user data.
 *
 * @param keyRule describes {@code keyPattern} for the user
 * @param maxUserData in bytes, before Base64 encoding
 */
record ProviderLimits(String keyPattern, String keyRule, int maxValue, int maxUserData) {

    static ProviderLimits of(JcloudsProvider provider) {
        return switch (provider) {
            case AZURE ->
                new ProviderLimits("[^<>%&\\\\?/]{1,512}", "up to 512 characters, without < > % & \\ ? /", 256, 65535);
            // jclouds sends the user data in the URL, and refuses more than 2 KiB.
            case CLOUDSTACK -> new ProviderLimits(".{1,255}", "up to 255 characters", 255, 2048);
            // Nova takes 65,535 bytes of Base64. jclouds refuses a key of 255 bytes, which Nova allows.
            case OPENSTACK, RACKSPACE ->
                new ProviderLimits("[a-zA-Z0-9_:. -]{1,254}", "up to 254 letters, digits, spaces and -_:.", 255, 49149);
        };
    }

    List<String> problems(JcloudsSettings settings) {
        List<String> problems = new ArrayList<>();
        Map<String, String> stored = new TreeMap<>(settings.storableSettings());
        Values.textMapOf(settings.values(), "metadata").forEach((key, value) -> {
            if (!key.matches(keyPattern)) {
                problems.add("metadata: \"" + key + "\" is not a valid key. This provider allows " + keyRule);
            }
            stored.put("metadata: the value of \"" + key + "\"", value);
        });
        stored.forEach((subject, value) -> {
            if (value.codePointCount(0, value.length()) > maxValue) {
                problems.add(subject + " is longer than the " + maxValue
                        + " characters that this provider stores with a machine. Shorten it.");
            }
        });
        if (settings.text("user_data").isPresent()) {
            SshKey sample = SshKey.make("host");
            int size = settings.userData(new CloudInit("host", settings.user(), sample, sample.publicLine()))
                    .getBytes(StandardCharsets.UTF_8)
                    .length;
            if (size > maxUserData) {
                problems.add("user_data is too large: with skep's own cloud-config it has " + size
                        + " bytes, and this provider allows " + maxUserData
                        + ". Shorten it, or let it download the rest.");
            }
        }
        return problems;
    }
}
