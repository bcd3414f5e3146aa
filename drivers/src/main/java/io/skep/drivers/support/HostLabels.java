package io.skep.drivers.support;

import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import java.util.Map;
import java.util.Optional;

/** The tags or metadata of a cloud resource, by which skep recognizes what it created. */
public interface HostLabels {

    String HOST = "io.skep.host";
    String HOST_KEY = "io.skep.host-key";
    String SETTING_PREFIX = "io.skep.set.";

    /** Returns the labels that identify a host. */
    static Map<String, String> of(HostTag tag) {
        return Map.ofEntries(
                Map.entry(Ownership.TOPOLOGY_LABEL, tag.owner().topology()),
                Map.entry(Ownership.LINEAGE_LABEL, tag.owner().lineage()),
                Map.entry(Ownership.ADDRESS_LABEL, tag.address().toString()),
                Map.entry(HOST, tag.name()));
    }

    /** Returns the name of a host's machine. No other machine may have this name. */
    static String machineName(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
    }

    /** Returns the value of a label, or an empty string if it is missing. */
    String get(String key);

    default boolean belongsTo(Ownership owner) {
        return get(Ownership.TOPOLOGY_LABEL).equals(owner.topology())
                && get(Ownership.LINEAGE_LABEL).equals(owner.lineage());
    }

    default boolean identifies(HostTag tag) {
        return belongsTo(tag.owner())
                && get(Ownership.ADDRESS_LABEL).equals(tag.address().toString());
    }

    /** Returns the host that these labels identify, if any. */
    default Optional<HostTag> hostTag() {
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
    default String describeOwner() {
        return get(Ownership.TOPOLOGY_LABEL).isEmpty()
                ? "skep did not create it"
                : "it belongs to " + get(Ownership.ADDRESS_LABEL) + " of topology \"" + get(Ownership.TOPOLOGY_LABEL)
                        + "\" with lineage " + get(Ownership.LINEAGE_LABEL);
    }

    /** Describes the host that a machine is tagged as, if any, as a clause for error messages. */
    static String describeOwner(Optional<HostTag> tag) {
        return tag.map(host -> "it belongs to " + host.address() + " of topology \""
                        + host.owner().topology() + "\" with lineage "
                        + host.owner().lineage())
                .orElse("skep did not create it");
    }

    /** Returns {@code <topology>-<host>} as the name of a local directory, container or virtual machine. */
    static String localName(HostTag tag) {
        return sanitizeName(tag.owner().topology()) + "-" + sanitizeName(tag.name());
    }

    /** Converts a name to one that is also valid for a directory and a network. */
    static String sanitizeName(String name) {
        return name.replaceAll("[^A-Za-z0-9_.-]", "-").replaceFirst("^[^A-Za-z0-9]+", "");
    }
}
