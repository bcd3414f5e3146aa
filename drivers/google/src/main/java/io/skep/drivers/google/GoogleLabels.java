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
 * What marks an instance as a host of a topology. Labels, by which Google lists instances, take few characters; the whole texts stand in the
 * instance's metadata, and only these count.
 */
final class GoogleLabels {

    /** Labels and metadata of this beginning are skep's own. */
    static final String PREFIX = "skep-";

    private static final String TOPOLOGY = PREFIX + "topology";
    private static final String LINEAGE = PREFIX + "lineage";
    private static final String ADDRESS = PREFIX + "address";
    private static final String NAME = PREFIX + "name";
    private static final Set<String> ALL = Set.of(TOPOLOGY, LINEAGE, ADDRESS, NAME);

    private GoogleLabels() {}

    static Map<String, String> labels(HostTag tag) {
        return Map.of(
                TOPOLOGY, GoogleNames.label(tag.owner().topology()),
                LINEAGE, GoogleNames.label(tag.owner().lineage()),
                ADDRESS, GoogleNames.label(tag.address().toString()));
    }

    static Map<String, String> metadata(HostTag tag) {
        return Map.of(
                TOPOLOGY, tag.owner().topology(),
                LINEAGE, tag.owner().lineage(),
                ADDRESS, tag.address().toString(),
                NAME, tag.name());
    }

    /** Google's filter for the instances of a topology, of any lineage. */
    static String filter(String topology) {
        return equal(TOPOLOGY, topology);
    }

    /** Google's filter for a host's instance, of any lineage. */
    static String filter(HostTag tag) {
        return filter(tag.owner().topology()) + " "
                + equal(ADDRESS, tag.address().toString());
    }

    private static String equal(String label, String text) {
        return "(labels." + label + " = \"" + GoogleNames.label(text) + "\")";
    }

    /** What an instance's marks say, where it bears them all. */
    static Optional<HostTag> of(Instance instance) {
        Map<String, String> texts = metadata(instance);
        if (!texts.keySet().containsAll(ALL)) {
            return Optional.empty();
        }
        try {
            Ownership owner = new Ownership(texts.getOrDefault(TOPOLOGY, ""), texts.getOrDefault(LINEAGE, ""));
            return Optional.of(
                    new HostTag(owner, Address.parse(texts.getOrDefault(ADDRESS, "")), texts.getOrDefault(NAME, "")));
        } catch (IllegalArgumentException othersMark) {
            return Optional.empty();
        }
    }

    static Map<String, String> metadata(Instance instance) {
        TreeMap<String, String> texts = new TreeMap<>();
        for (Items item : instance.getMetadata().getItemsList()) {
            texts.put(item.getKey(), item.getValue());
        }
        return texts;
    }

    /** Whose an instance seems to be, for people. */
    static String whose(Instance instance) {
        return of(instance)
                .map(tag -> "it belongs to " + tag.address() + " of topology \""
                        + tag.owner().topology() + "\" with lineage "
                        + tag.owner().lineage())
                .orElse("skep did not make it");
    }
}
