package io.skep.swarm.manager;

import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiVersion;

/**
 * What this module reads from the spec, the observed values or the outputs of an {@code engine} resource.
 *
 * @param heldBack why the engine was rolled back to its previous version; empty if it was not
 */
public record NodeEngine(
        @Default("true") boolean running,
        MaybeKnown<String> version,
        String apiVersion,
        PartlyKnown<Entries> options,
        Value tls,
        String heldBack) {
    private static final SpecReader<NodeEngine> READER = SpecReader.of(NodeEngine.class);

    public static NodeEngine of(Entries values) {
        return READER.read(values);
    }

    /** Returns the engine's newest API version, or the oldest that skep supports if it is not known. */
    ApiVersion api() {
        return apiVersion.isEmpty() ? ApiVersion.OLDEST : ApiVersion.parse(apiVersion);
    }
}
