package io.skep.drivers.hetzner;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The labels of a Hetzner object. A value has at most 63 characters of a small alphabet, so any other text is stored in
 * hexadecimal under the keys {@code KEY.0}, {@code KEY.1} and so on.
 */
record HetznerLabels(JsonNode object) implements HostLabels {
    static final String RESERVED_PREFIX = "io.skep.";
    static final String OWNER = "io.skep.owner";
    static final String HOST_ID = "io.skep.host-id";
    static final Pattern VALUE = Pattern.compile("([A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?)?");
    private static final int PART_LENGTH = 62;

    @Override
    public String get(String key) {
        JsonNode labels = object.path("labels");
        StringBuilder hex = new StringBuilder();
        for (int part = 0; labels.has(key + "." + part); part++) {
            hex.append(labels.path(key + "." + part).asString(""));
        }
        return !hex.isEmpty() && hex.length() % 2 == 0 && hex.chars().allMatch(HexFormat::isHexDigit)
                ? new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8)
                : labels.path(key).asString("");
    }

    static Map<String, String> forHost(HostTag tag, Map<String, String> extra) {
        Map<String, String> plain = new TreeMap<>(extra);
        plain.putAll(HostLabels.of(tag));
        Map<String, String> labels = new TreeMap<>(Map.of(OWNER, id(tag.owner()), HOST_ID, id(tag)));
        plain.forEach((key, value) -> {
            if (VALUE.matcher(value).matches()) {
                labels.put(key, value);
                return;
            }
            String hex = HexFormat.of().formatHex(value.getBytes(StandardCharsets.UTF_8));
            for (int start = 0; start < hex.length(); start += PART_LENGTH) {
                labels.put(
                        key + "." + start / PART_LENGTH,
                        hex.substring(start, Math.min(hex.length(), start + PART_LENGTH)));
            }
        });
        return labels;
    }

    static String selector(Ownership owner) {
        return "label_selector=" + OWNER + "%3D" + id(owner);
    }

    static String selector(HostTag tag) {
        return "label_selector=" + HOST_ID + "%3D" + id(tag);
    }

    static String id(Ownership owner) {
        return digest(owner.topology() + "/" + owner.lineage());
    }

    static String id(HostTag tag) {
        return digest(id(tag.owner()) + "/" + tag.address());
    }

    static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }
}
