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

/** The tags by which skep knows again what it made. */
record Ec2Tags(Map<String, String> tags) {

    static final String NAME = "Name";
    static final String HOST = "io.skep.host";
    static final String HOST_KEY = "io.skep.host-key";

    /** What an object bears. */
    static Ec2Tags read(List<Tag> tags) {
        TreeMap<String, String> read = new TreeMap<>();
        tags.forEach(tag -> read.put(tag.key(), tag.value()));
        return new Ec2Tags(read);
    }

    /** What all hosts of a topology share. */
    static Ec2Tags of(Ownership owner) {
        return new Ec2Tags(Map.of(
                NAME,
                "skep-" + owner.topology(),
                Ownership.TOPOLOGY_LABEL,
                owner.topology(),
                Ownership.LINEAGE_LABEL,
                owner.lineage()));
    }

    /** What belongs to one host. */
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

    /** What a host is called in Amazon's console; nothing else may have that name. */
    static String nameOf(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
    }

    Ec2Tags with(Map<String, String> more) {
        TreeMap<String, String> all = new TreeMap<>(tags);
        all.putAll(more);
        return new Ec2Tags(all);
    }

    List<Tag> list() {
        return tags.entrySet().stream()
                .map(tag ->
                        Tag.builder().key(tag.getKey()).value(tag.getValue()).build())
                .toList();
    }

    boolean belongsTo(Ownership owner) {
        return text(Ownership.TOPOLOGY_LABEL).equals(owner.topology())
                && text(Ownership.LINEAGE_LABEL).equals(owner.lineage());
    }

    boolean is(HostTag tag) {
        return belongsTo(tag.owner())
                && text(Ownership.ADDRESS_LABEL).equals(tag.address().toString());
    }

    boolean marksTheSameAs(Ec2Tags other) {
        return List.of(Ownership.TOPOLOGY_LABEL, Ownership.LINEAGE_LABEL, Ownership.ADDRESS_LABEL).stream()
                .allMatch(tag -> text(tag).equals(other.text(tag)));
    }

    /** What the marks say, where they are those of a host. */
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

    /** Whose it seems to be, for people. */
    String whose() {
        return text(Ownership.TOPOLOGY_LABEL).isEmpty()
                ? "skep did not make it"
                : "it belongs to " + text(Ownership.ADDRESS_LABEL) + " of topology \"" + text(Ownership.TOPOLOGY_LABEL)
                        + "\" with lineage " + text(Ownership.LINEAGE_LABEL);
    }

    String text(String tag) {
        return tags.getOrDefault(tag, "");
    }

    /** A filter for what bears exactly this tag; Amazon takes * and ? for wildcards unless they are escaped. */
    static Filter filter(String tag, String value) {
        return Filter.builder()
                .name("tag:" + tag)
                .values(value.replaceAll("[\\\\*?]", "\\\\$0"))
                .build();
    }
}
