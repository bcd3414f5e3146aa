package io.skep.drivers.aws;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Tag;

/** The tags of an EC2 resource, by which skep recognizes what it created. */
record Ec2Tags(Map<String, String> tags) implements HostLabels {

    static final String NAME = "Name";

    /** Converts the tags that EC2 reports for a resource. */
    static Ec2Tags fromSdk(List<Tag> tags) {
        TreeMap<String, String> byKey = new TreeMap<>();
        tags.forEach(tag -> byKey.put(tag.key(), tag.value()));
        return new Ec2Tags(byKey);
    }

    /** Returns the tags for resources that all hosts of a topology share. */
    static Ec2Tags of(Ownership owner) {
        return new Ec2Tags(Map.ofEntries(
                Map.entry(NAME, "skep-" + owner.topology()),
                Map.entry(Ownership.TOPOLOGY_LABEL, owner.topology()),
                Map.entry(Ownership.LINEAGE_LABEL, owner.lineage())));
    }

    /** Returns the tags for resources of one host. */
    static Ec2Tags of(HostTag tag) {
        return new Ec2Tags(HostLabels.of(tag)).with(Map.of(NAME, HostLabels.machineName(tag)));
    }

    Ec2Tags with(Map<String, String> additional) {
        TreeMap<String, String> merged = new TreeMap<>(tags);
        merged.putAll(additional);
        return new Ec2Tags(merged);
    }

    List<Tag> toSdk() {
        return tags.entrySet().stream()
                .map(tag ->
                        Tag.builder().key(tag.getKey()).value(tag.getValue()).build())
                .toList();
    }

    boolean hasSameOwnerAs(Ec2Tags other) {
        return List.of(Ownership.TOPOLOGY_LABEL, Ownership.LINEAGE_LABEL, Ownership.ADDRESS_LABEL).stream()
                .allMatch(key -> get(key).equals(other.get(key)));
    }

    @Override
    public String get(String key) {
        return tags.getOrDefault(key, "");
    }

    /**
     * Returns a filter that matches exactly this tag value. Escapes {@code *} and {@code ?}, which EC2 treats as
     * wildcards.
     */
    static Filter filter(String key, String value) {
        return Filter.builder()
                .name("tag:" + key)
                .values(value.replaceAll("[\\\\*?]", "\\\\$0"))
                .build();
    }
}
