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
record OpenStackMetadata(Map<String, String> entries) {

    static final String HOST = "io.skep.host";
    static final String HOST_KEY = "io.skep.host-key";
    static final String OPEN_PORTS = "io.skep.openings";
    static final String SETTING_PREFIX = "io.skep.set.";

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

    OpenStackMetadata with(Map<String, String> additional) {
        TreeMap<String, String> merged = new TreeMap<>(entries);
        merged.putAll(additional);
        return new OpenStackMetadata(merged);
    }

    boolean belongsTo(Ownership owner) {
        return get(Ownership.TOPOLOGY_LABEL).equals(owner.topology())
                && get(Ownership.LINEAGE_LABEL).equals(owner.lineage());
    }

    boolean identifies(HostTag tag) {
        return belongsTo(tag.owner())
                && get(Ownership.ADDRESS_LABEL).equals(tag.address().toString());
    }

    /** Returns the host that this metadata identifies, if any. */
    Optional<HostTag> hostTag() {
        if (get(Ownership.LINEAGE_LABEL).isEmpty() || get(HOST).isEmpty()) {
            return Optional.empty();
        }
        try {
            Ownership owner = new Ownership(get(Ownership.TOPOLOGY_LABEL), get(Ownership.LINEAGE_LABEL));
            return Optional.of(new HostTag(owner, Address.parse(get(Ownership.ADDRESS_LABEL)), get(HOST)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Describes the apparent owner, as a clause for error messages. */
    String describeOwner() {
        return get(Ownership.TOPOLOGY_LABEL).isEmpty()
                ? "skep did not create it"
                : "it belongs to " + get(Ownership.ADDRESS_LABEL) + " of topology \"" + get(Ownership.TOPOLOGY_LABEL)
                        + "\" with lineage " + get(Ownership.LINEAGE_LABEL);
    }

    String get(String key) {
        return entries.getOrDefault(key, "");
    }
}
