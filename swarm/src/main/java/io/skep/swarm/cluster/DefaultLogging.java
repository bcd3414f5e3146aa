package io.skep.swarm.cluster;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import java.util.Map;
import java.util.Optional;

/**
 * The default logging settings for services: the {@code log} block inside the {@code swarm} block. It has the same
 * attributes as a service's {@code log} block. The engine accepts task defaults but does not store them, so skep copies
 * the block into each service that has none.
 */
public final class DefaultLogging {

    /** The name of the block, both in the {@code swarm} block and in services. */
    static final String BLOCK = "log";

    static final Schema SCHEMA = Schema.of(
            required("driver", new Type.Text(), "The log driver of services that have no log block."),
            defaulted("options", new Type.MapOf(new Type.Text(), false), Entries.NONE, "Options of the log driver."));

    private DefaultLogging() {}

    /** Copies the swarm's {@code log} block into every service that has none. */
    public static void applyTo(Map<Address, Resource> resources) {
        Entries log = Optional.ofNullable(resources.get(Cluster.ADDRESS))
                .map(swarm -> Values.entriesOf(swarm.spec(), BLOCK))
                .orElse(Entries.NONE);
        if (!log.entries().isEmpty()) {
            resources.replaceAll((address, resource) ->
                    address.is(Kinds.SERVICE) && !resource.spec().entries().containsKey(BLOCK)
                            ? resource.withSpec(resource.spec().with(BLOCK, log))
                            : resource);
        }
    }
}
