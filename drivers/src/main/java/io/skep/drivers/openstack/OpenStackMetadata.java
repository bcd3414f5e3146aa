package io.skep.drivers.openstack;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.CloudAccess.Opening;
import io.skep.drivers.support.CloudPorts;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import java.util.LinkedHashSet;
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
    /** A rule of a security group. The source is a CIDR range, or empty for the hosts of the topology. */
    record OpenPorts(CloudPorts ports, String source) {
        static Set<OpenPorts> of(List<Opening> openings) {
            Set<OpenPorts> rules = new LinkedHashSet<>();
            for (Opening opening : openings) {
                List<String> sources = opening.sources().isEmpty() ? List.of("") : opening.sources();
                sources.forEach(
                        source -> rules.add(new OpenPorts(opening.ports().canonical(), source)));
            }
            return rules;
        }

        private static OpenPorts decode(String text) {
            String[] fields = text.split(",", 4);
            return new OpenPorts(
                    CloudPorts.of(fields[0], Integer.parseInt(fields[1]), Integer.parseInt(fields[2])), fields[3]);
        }

        String encode() {
            return ports.protocol() + "," + ports.first() + "," + ports.last() + "," + source;
        }
    }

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
            String encoded = range.encode();
            if (parts.getOrDefault(key, "").length() + 1 + encoded.length() > MAX_BYTES) {
                key = OPEN_PORTS + "." + (parts.size() + 1);
            }
            parts.merge(key, encoded, (part, next) -> (part + " " + next).strip());
        }
        return with(parts);
    }

    Set<OpenPorts> openPorts() {
        return openPortKeys()
                .flatMap(key -> Stream.of(get(key).split(" ")))
                .filter(entry -> !entry.isEmpty())
                .map(OpenPorts::decode)
                .collect(Collectors.toCollection(LinkedHashSet::new));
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
