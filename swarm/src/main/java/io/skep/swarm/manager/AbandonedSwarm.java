package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A swarm that a destroy has given up, because it deletes all of its machines. Whatever is left of it counts as no
 * swarm. The swarm's outputs hold this record until each of these hosts is gone or has left.
 *
 * @param id the ID that the swarm had
 * @param hosts the hosts of its nodes
 */
public record AbandonedSwarm(String id, List<Address> hosts) {

    private static final String ID = "abandoned_id";
    private static final String HOSTS = "abandoned_hosts";

    /** The outputs that clear the record. */
    public static final Entries CLEARED = Entries.of(Map.of(ID, Value.NOTHING, HOSTS, Value.NOTHING));

    private record Stored(Optional<String> abandonedId, List<String> abandonedHosts) {
        private static final SpecReader<Stored> READER = SpecReader.of(Stored.class);
    }

    public AbandonedSwarm {
        hosts = List.copyOf(hosts);
    }

    /** Reads the record from the swarm's outputs. */
    public static Optional<AbandonedSwarm> of(Entries outputs) {
        Stored stored = Stored.READER.read(outputs);
        return stored.abandonedId()
                .map(id -> new AbandonedSwarm(
                        id, stored.abandonedHosts().stream().map(Address::parse).toList()));
    }

    public static Optional<AbandonedSwarm> stored(ReadContext context) {
        return of(context.outputs(Cluster.ADDRESS));
    }

    public Entries toOutputs() {
        return Entries.NONE
                .with(ID, Values.text(id))
                .with(HOSTS, Values.texts(hosts.stream().map(Address::toString).toList()));
    }
}
