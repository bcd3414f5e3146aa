package io.skep.drivers.jclouds;

import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import java.util.Map;
import java.util.Optional;

/** The metadata by which skep knows its machines again. */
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

    /** What a machine is called; no other may have that name. */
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

    /** What the marks of a machine say, where they are those of a host. */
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

    /** Whose a machine seems to be, for people. */
    static String whose(CloudNode node) {
        return node.text(Ownership.TOPOLOGY_LABEL).isEmpty()
                ? "skep did not make it"
                : "it belongs to " + node.text(Ownership.ADDRESS_LABEL) + " of topology \""
                        + node.text(Ownership.TOPOLOGY_LABEL) + "\" with lineage " + node.text(Ownership.LINEAGE_LABEL);
    }
}
