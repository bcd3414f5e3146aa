package io.skep.drivers.openstack;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import java.util.Map;
import java.util.TreeMap;

/**
 * The labels by which skep recognizes what it created: metadata on servers, and the description on all other resources.
 */
record OpenStackMetadata(Map<String, String> entries) implements HostLabels {

    static final String OPEN_PORTS = "io.skep.openings";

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
}
