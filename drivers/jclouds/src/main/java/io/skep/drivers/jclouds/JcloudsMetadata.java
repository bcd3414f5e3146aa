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
    static final String SETTING_PREFIX = "io.skep.set.";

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
    static String machineName(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
    }

    static boolean belongsTo(CloudNode node, Ownership owner) {
        return node.metadataValue(Ownership.TOPOLOGY_LABEL).equals(owner.topology())
                && node.metadataValue(Ownership.LINEAGE_LABEL).equals(owner.lineage());
    }

    static boolean matches(CloudNode node, HostTag tag) {
        return belongsTo(node, tag.owner())
                && node.metadataValue(Ownership.ADDRESS_LABEL)
                        .equals(tag.address().toString());
    }

    /** Reads the host tag from a machine's metadata. Returns empty if the machine is not tagged as a host. */
    static Optional<HostTag> readTag(CloudNode node) {
        if (node.metadataValue(Ownership.LINEAGE_LABEL).isEmpty()
                || node.metadataValue(HOST).isEmpty()) {
            return Optional.empty();
        }
        try {
            Ownership owner = new Ownership(
                    node.metadataValue(Ownership.TOPOLOGY_LABEL), node.metadataValue(Ownership.LINEAGE_LABEL));
            return Optional.of(new HostTag(
                    owner, Address.parse(node.metadataValue(Ownership.ADDRESS_LABEL)), node.metadataValue(HOST)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Describes the apparent owner of a machine, for use in error messages. */
    static String describeOwner(CloudNode node) {
        return node.metadataValue(Ownership.TOPOLOGY_LABEL).isEmpty()
                ? "skep did not create it"
                : "it belongs to " + node.metadataValue(Ownership.ADDRESS_LABEL) + " of topology \""
                        + node.metadataValue(Ownership.TOPOLOGY_LABEL) + "\" with lineage "
                        + node.metadataValue(Ownership.LINEAGE_LABEL);
    }
}
