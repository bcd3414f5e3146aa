package io.skep.drivers.google;

import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.Items;
import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The labels and metadata that identify an instance as a host of a topology. Google can filter instances by label, but
 * labels allow only a few characters. The full values are therefore stored in the instance's metadata, which is
 * authoritative.
 */
final class GoogleLabels {

    /** The prefix of the label and metadata keys that are reserved for skep. */
    static final String PREFIX = "skep-";

    private static final String TOPOLOGY = PREFIX + "topology";
    private static final String LINEAGE = PREFIX + "lineage";
    private static final String ADDRESS = PREFIX + "address";
    private static final String NAME = PREFIX + "name";
    private static final Set<String> REQUIRED_KEYS = Set.of(TOPOLOGY, LINEAGE, ADDRESS, NAME);

    private GoogleLabels() {}

    static Map<String, String> labels(HostTag tag) {
        return Map.of(
                TOPOLOGY, GoogleNames.label(tag.owner().topology()),
                LINEAGE, GoogleNames.label(tag.owner().lineage()),
                ADDRESS, GoogleNames.label(tag.address().toString()));
    }

    static Map<String, String> metadata(HostTag tag) {
        return Map.ofEntries(
                Map.entry(TOPOLOGY, tag.owner().topology()),
                Map.entry(LINEAGE, tag.owner().lineage()),
                Map.entry(ADDRESS, tag.address().toString()),
                Map.entry(NAME, tag.name()));
    }

    /** Returns the list filter that matches the instances of a topology, regardless of lineage. */
    static String filter(String topology) {
        return labelEquals(TOPOLOGY, topology);
    }

    /** Returns the list filter that matches a host's instance, regardless of lineage. */
    static String filter(HostTag tag) {
        return filter(tag.owner().topology()) + " "
                + labelEquals(ADDRESS, tag.address().toString());
    }

    private static String labelEquals(String label, String value) {
        return "(labels." + label + " = \"" + GoogleNames.label(value) + "\")";
    }

    /** Reads the host tag from an instance's metadata. Returns empty if a key is missing or a value is invalid. */
    static Optional<HostTag> readTag(Instance instance) {
        Map<String, String> entries = readMetadata(instance);
        if (!entries.keySet().containsAll(REQUIRED_KEYS)) {
            return Optional.empty();
        }
        try {
            Ownership owner = new Ownership(entries.getOrDefault(TOPOLOGY, ""), entries.getOrDefault(LINEAGE, ""));
            return Optional.of(new HostTag(
                    owner, Address.parse(entries.getOrDefault(ADDRESS, "")), entries.getOrDefault(NAME, "")));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    static Map<String, String> readMetadata(Instance instance) {
        TreeMap<String, String> entries = new TreeMap<>();
        for (Items item : instance.getMetadata().getItemsList()) {
            entries.put(item.getKey(), item.getValue());
        }
        return entries;
    }
}
