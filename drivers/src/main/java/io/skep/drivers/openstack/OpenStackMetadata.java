package io.skep.drivers.openstack;

import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The labels by which skep recognizes what it created: metadata on servers, and the description on all other resources.
 */
record OpenStackMetadata(Map<String, String> metadata) {

    static final String HOST = "io.skep.host";
    static final String HOST_KEY = "io.skep.host-key";
    static final String OPENINGS = "io.skep.openings";
    static final String SETTING = "io.skep.set.";

    static OpenStackMetadata of(HostTag tag) {
        return new OpenStackMetadata(Map.of(
                Ownership.TOPOLOGY_LABEL,
                tag.owner().topology(),
                Ownership.LINEAGE_LABEL,
                tag.owner().lineage(),
                Ownership.ADDRESS_LABEL,
                tag.address().toString(),
                HOST,
                tag.name()));
    }

    /** Returns the name of the host's server. No other server may have this name. */
    static String nameOf(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
    }

    /** Returns the description for resources that all hosts of a topology share. */
    static String description(Ownership owner) {
        return "skep " + owner.topology() + " " + owner.lineage();
    }

    /** Returns the description for resources of one host. */
    static String description(HostTag tag) {
        return description(tag.owner()) + " " + tag.address();
    }

    OpenStackMetadata with(Map<String, String> more) {
        TreeMap<String, String> all = new TreeMap<>(metadata);
        all.putAll(more);
        return new OpenStackMetadata(all);
    }

    boolean belongsTo(Ownership owner) {
        return text(Ownership.TOPOLOGY_LABEL).equals(owner.topology())
                && text(Ownership.LINEAGE_LABEL).equals(owner.lineage());
    }

    boolean is(HostTag tag) {
        return belongsTo(tag.owner())
                && text(Ownership.ADDRESS_LABEL).equals(tag.address().toString());
    }

    /** Returns the host that this metadata identifies, if any. */
    Optional<HostTag> hostTag() {
        if (text(Ownership.LINEAGE_LABEL).isEmpty() || text(HOST).isEmpty()) {
            return Optional.empty();
        }
        try {
            Ownership owner = new Ownership(text(Ownership.TOPOLOGY_LABEL), text(Ownership.LINEAGE_LABEL));
            return Optional.of(new HostTag(owner, Address.parse(text(Ownership.ADDRESS_LABEL)), text(HOST)));
        } catch (IllegalArgumentException othersMark) {
            return Optional.empty();
        }
    }

    /** Describes the apparent owner, as a clause for error messages. */
    String whose() {
        return text(Ownership.TOPOLOGY_LABEL).isEmpty()
                ? "skep did not create it"
                : "it belongs to " + text(Ownership.ADDRESS_LABEL) + " of topology \"" + text(Ownership.TOPOLOGY_LABEL)
                        + "\" with lineage " + text(Ownership.LINEAGE_LABEL);
    }

    String text(String key) {
        return metadata.getOrDefault(key, "");
    }
}
