package io.skep.drivers.openstack;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labels by which skep recognizes what it created: metadata on servers, and the description on all other resources.
 */
record OpenStackMetadata(Map<String, String> entries) implements HostLabels {

    /** Nova's limit for a key and for a value. */
    static final int MAX_BYTES = 255;

    /** The key of the first part of the open ports. Further parts have the suffixes {@code .2}, {@code .3} and so on. */
    private static final String OPEN_PORTS = "io.skep.openings";

    static OpenStackMetadata of(HostTag tag) {
        return new OpenStackMetadata(HostLabels.of(tag));
    }

    /** Returns the description for resources that all hosts of a topology share. */
    static String description(Ownership owner) {
        return "skep " + owner.topology() + " " + owner.lineage();
    }

    /** Returns the description for resources of one host. */
    static String description(HostTag tag) {
        return description(tag.owner()) + " " + tag.address();
    }

    OpenStackMetadata with(Map<String, String> additional) {
        TreeMap<String, String> merged = new TreeMap<>(entries);
        merged.putAll(additional);
        return new OpenStackMetadata(merged);
    }

    @Override
    public String get(String key) {
        return entries.getOrDefault(key, "");
    }

    /** Adds the open ports, in as many entries as Nova's limit requires. */
    OpenStackMetadata withOpenPorts(Set<OpenPorts> ports) {
        TreeMap<String, String> parts = new TreeMap<>(Map.of(OPEN_PORTS, ""));
        String key = OPEN_PORTS;
        for (OpenPorts range : ports) {
            String encoded = OpenPorts.encode(List.of(range));
            if (parts.getOrDefault(key, "").length() + 1 + encoded.length() > MAX_BYTES) {
                key = OPEN_PORTS + "." + (parts.size() + 1);
            }
            parts.merge(key, encoded, (part, next) -> (part + " " + next).strip());
        }
        return with(parts);
    }

    Set<OpenPorts> openPorts() {
        return OpenPorts.decode(openPortKeys().map(this::get).collect(Collectors.joining(" ")));
    }

    /** Adds an empty value for each part of the previous open ports that is no longer needed, because Nova merges updates. */
    OpenStackMetadata replacingOpenPortsOf(OpenStackMetadata previous) {
        return new OpenStackMetadata(previous.openPortKeys().collect(Collectors.toMap(key -> key, _ -> "")))
                .with(entries);
    }

    private Stream<String> openPortKeys() {
        return entries.keySet().stream().filter(key -> key.equals(OPEN_PORTS) || key.startsWith(OPEN_PORTS + "."));
    }
}
