package io.skep.swarm.cluster.legacy;

import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/**
 * The outputs of a {@code legacy_swarm} resource.
 *
 * @param clusterStore the engine's {@code --cluster-store}, the key-value store in which engines before 23.0 keep their
 *     overlay networks; empty if it has none. docker-machine users configured it along with legacy Swarm.
 */
public record LegacyOutputs(Optional<String> managerId, Optional<String> agentId, String clusterStore) {
    private static final SpecReader<LegacyOutputs> READER = SpecReader.of(LegacyOutputs.class);

    public static LegacyOutputs of(Entries outputs) {
        return READER.read(outputs);
    }

    Optional<String> containerId(LegacyRole role) {
        return role == LegacyRole.MANAGER ? managerId : agentId;
    }
}
