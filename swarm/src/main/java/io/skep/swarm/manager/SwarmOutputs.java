package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/**
 * The swarm's outputs. Everything is empty until the swarm exists.
 *
 * @param manager the address of the host on which the swarm was initialized or restored
 */
public record SwarmOutputs(Optional<String> clusterId, Optional<String> caDigest, Optional<String> manager) {
    private static final SpecReader<SwarmOutputs> READER = SpecReader.of(SwarmOutputs.class);

    public static SwarmOutputs of(Entries outputs) {
        return READER.read(outputs);
    }

    /** Returns the outputs in the state. */
    public static SwarmOutputs stored(ReadContext context) {
        return of(context.outputs(Cluster.ADDRESS));
    }

    public Optional<Address> initializedOn() {
        return manager.map(Address::parse);
    }
}
