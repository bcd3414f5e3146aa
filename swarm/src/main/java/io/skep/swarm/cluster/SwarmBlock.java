package io.skep.swarm.cluster;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The unnamed {@code swarm { ... }} block of a topology. */
public final class SwarmBlock implements BlockType {

    @Override
    public String name() {
        return Kinds.SWARM;
    }

    @Override
    public boolean hasLabel() {
        return false;
    }

    @Override
    public Schema schema() {
        return SwarmSpec.SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return new SwarmType().outputNames();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        new SwarmValidator(
                        block.body(),
                        (path, message) -> block.diagnostics()
                                .error(
                                        "Invalid swarm block",
                                        "In the swarm block: " + message,
                                        block.sourceRanges().getOrDefault(path, block.range())))
                .validate();
        return List.of(
                resource(block.body(), block.dependencies(), block.range().toString()));
    }

    /** Returns the default swarm resource for a topology that has nodes but no {@code swarm} block. */
    public static Resource defaultResource() {
        return resource(Entries.NONE, new TreeSet<>(), "");
    }

    private static Resource resource(Entries body, SortedSet<Address> dependencies, String location) {
        return new Resource(Cluster.ADDRESS, body, dependencies, location);
    }

    /** Copies the swarm's {@code log} block into every service that has none. The engine accepts task defaults but does not store them. */
    public static void applyDefaultLogging(Map<Address, Resource> resources) {
        Entries log = Optional.ofNullable(resources.get(Cluster.ADDRESS))
                .map(swarm -> SwarmSpec.of(swarm.spec()).rawLog())
                .orElse(Entries.NONE);
        if (!log.entries().isEmpty()) {
            resources.replaceAll((address, resource) ->
                    address.is(Kinds.SERVICE) && !resource.spec().entries().containsKey(SwarmSpec.LOG_BLOCK)
                            ? resource.withSpec(resource.spec().with(SwarmSpec.LOG_BLOCK, log))
                            : resource);
        }
    }
}
