package io.skep.drivers.lab;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Optional;

/** A container or network with its ownership labels. A missing label is an empty string. */
record LabeledObject(String id, String topology, String lineage, String address, String name) {

    /** Parses the output of {@link LabCommands#listContainers} or {@link LabCommands#listNetworks}. */
    static List<LabeledObject> parseAll(String lines) {
        return lines.lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.split("\t", -1))
                .map(columns -> new LabeledObject(columns[0], columns[1], columns[2], columns[3], columns[4]))
                .toList();
    }

    boolean belongsTo(Ownership owner) {
        return topology.equals(owner.topology()) && lineage.equals(owner.lineage());
    }

    boolean matches(HostTag tag) {
        return belongsTo(tag.owner()) && address.equals(tag.address().toString());
    }

    /**
     * Returns the host tag if this object has a host's labels. The host's name is the part of the container name after
     * the topology name.
     */
    Optional<HostTag> hostTag() {
        String prefix = HostLabels.sanitizeName(topology) + "-";
        if (topology.isEmpty() || lineage.isEmpty() || !name.startsWith(prefix)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new HostTag(
                    new Ownership(topology, lineage), Address.parse(address), name.substring(prefix.length())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Describes the apparent owner, as a clause for an error message. */
    String describeOwner() {
        if (topology.isEmpty()) {
            return "skep did not create it";
        }
        return "it belongs to " + (address.isEmpty() ? "" : address + " of ") + "topology \"" + topology
                + "\" with lineage " + lineage;
    }
}
