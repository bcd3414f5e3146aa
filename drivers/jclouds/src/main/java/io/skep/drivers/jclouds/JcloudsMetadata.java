package io.skep.drivers.jclouds;

import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import java.util.Map;
import java.util.Optional;

/** The metadata that identifies a machine as a host of a topology. */
final class JcloudsMetadata {

    static final String HOST = "io.skep.host";
    static final String HOST_KEY = "io.skep.host-key";
    static final String SETTING = "io.skep.set.";

    private JcloudsMetadata() {}

    static Map<String, String> of(HostTag tag) {
        return Map.of(
                Ownership.TOPOLOGY_LABEL,
                tag.owner().topology(),
                Ownership.LINEAGE_LABEL,
                tag.owner().lineage(),
                Ownership.ADDRESS_LABEL,
                tag.address().toString(),
                HOST,
                tag.name());
    }

    /** Returns the name of a host's machine. No other machine may have that name. */
    static String nameOf(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
    }

    static boolean belongs(CloudNode node, Ownership owner) {
        return node.text(Ownership.TOPOLOGY_LABEL).equals(owner.topology())
                && node.text(Ownership.LINEAGE_LABEL).equals(owner.lineage());
    }

    static boolean are(CloudNode node, HostTag tag) {
        return belongs(node, tag.owner())
                && node.text(Ownership.ADDRESS_LABEL).equals(tag.address().toString());
    }

    /** Reads the host tag from a machine's metadata. Returns empty if the machine is not tagged as a host. */
    static Optional<HostTag> read(CloudNode node) {
        if (node.text(Ownership.LINEAGE_LABEL).isEmpty() || node.text(HOST).isEmpty()) {
            return Optional.empty();
        }
        try {
            Ownership owner = new Ownership(node.text(Ownership.TOPOLOGY_LABEL), node.text(Ownership.LINEAGE_LABEL));
            return Optional.of(new HostTag(owner, Address.parse(node.text(Ownership.ADDRESS_LABEL)), node.text(HOST)));
        } catch (IllegalArgumentException othersMark) {
            return Optional.empty();
        }
    }

    /** Describes the apparent owner of a machine, for use in error messages. */
    static String whose(CloudNode node) {
        return node.text(Ownership.TOPOLOGY_LABEL).isEmpty()
                ? "skep did not create it"
                : "it belongs to " + node.text(Ownership.ADDRESS_LABEL) + " of topology \""
                        + node.text(Ownership.TOPOLOGY_LABEL) + "\" with lineage " + node.text(Ownership.LINEAGE_LABEL);
    }
}
