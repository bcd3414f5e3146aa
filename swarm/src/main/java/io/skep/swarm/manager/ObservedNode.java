package io.skep.swarm.manager;

import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/**
 * What a refresh reports about a node besides its {@link NodeSpec}.
 *
 * @param joined whether both the host's engine and the managers report the node as a member
 * @param formerAddress an address that the node still advertises but no longer has
 * @param secondSwarm whether the host is a manager of a second swarm with this swarm's ID
 * @param moved whether the only manager advertises an address that its host no longer has
 * @param workersCutOff whether workers look for the only manager at its previous address
 */
public record ObservedNode(
        @Default("true") boolean joined,
        boolean locked,
        Optional<String> formerAddress,
        boolean secondSwarm,
        boolean moved,
        boolean workersCutOff) {
    private static final SpecReader<ObservedNode> READER = SpecReader.of(ObservedNode.class);

    public static ObservedNode of(Entries values) {
        return READER.read(values);
    }

    /** Returns whether the node is a member that is not locked. */
    public boolean isWorking() {
        return joined && !locked;
    }
}
