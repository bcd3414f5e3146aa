package io.skep.drivers.aws;

import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Tag;

/** The tags of an EC2 resource, by which skep recognizes what it created. */
record Ec2Tags(Map<String, String> tags) {

    static final String NAME = "Name";
    static final String HOST = "io.skep.host";
    static final String HOST_KEY = "io.skep.host-key";

    /** Converts the tags that EC2 reports for a resource. */
    static Ec2Tags fromSdk(List<Tag> tags) {
        TreeMap<String, String> byKey = new TreeMap<>();
        tags.forEach(tag -> byKey.put(tag.key(), tag.value()));
        return new Ec2Tags(byKey);
    }

    /** Returns the tags for resources that all hosts of a topology share. */
    static Ec2Tags of(Ownership owner) {
        return new Ec2Tags(Map.of(
                NAME,
                "skep-" + owner.topology(),
                Ownership.TOPOLOGY_LABEL,
                owner.topology(),
                Ownership.LINEAGE_LABEL,
                owner.lineage()));
    }

    /** Returns the tags for resources of one host. */
    static Ec2Tags of(HostTag tag) {
        return of(tag.owner())
                .with(Map.of(
                        NAME,
                        nameOf(tag),
                        Ownership.ADDRESS_LABEL,
                        tag.address().toString(),
                        HOST,
                        tag.name()));
    }

    /** Returns the host's name in the AWS console. No other instance may have this name. */
    static String nameOf(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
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

    boolean belongsTo(Ownership owner) {
        return get(Ownership.TOPOLOGY_LABEL).equals(owner.topology())
                && get(Ownership.LINEAGE_LABEL).equals(owner.lineage());
    }

    boolean identifies(HostTag tag) {
        return belongsTo(tag.owner())
                && get(Ownership.ADDRESS_LABEL).equals(tag.address().toString());
    }

    boolean hasSameOwnerAs(Ec2Tags other) {
        return List.of(Ownership.TOPOLOGY_LABEL, Ownership.LINEAGE_LABEL, Ownership.ADDRESS_LABEL).stream()
                .allMatch(key -> get(key).equals(other.get(key)));
    }

    /** Returns the host that these tags identify, if any. */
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
