package io.skep.swarm.service.placement;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.SensitiveAttributes;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The volumes and bind sources that services can do without. What one service of a module lists holds for the whole module. */
public final class DisposableData {

    /** The attribute of a {@code service} or a {@code stack} block, which becomes {@link LocalVolumes#DISPOSABLE_LABEL}. */
    public static final Attribute ATTRIBUTE = Attribute.optional(
                    "disposable_volumes",
                    new Type.ListOf(new Type.Text(), /* ordered= */ false),
                    "The volumes and bind sources whose data can be lost, such as a cache. They tie no task to its node.")
            .neededToPlan();

    private final Map<String, Set<String>> sourcesByScope = new HashMap<>();

    public DisposableData(Map<Address, ServiceSpec> services) {
        services.forEach((address, service) -> sourcesByScope
                .computeIfAbsent(scopeOf(address), _ -> new HashSet<>())
                .addAll(LocalVolumes.disposable(service)));
    }

    public boolean contains(Address service, String source) {
        return sourcesByScope.getOrDefault(scopeOf(service), Set.of()).contains(source);
    }

    private static String scopeOf(Address service) {
        return service.module().isEmpty() ? service.toString() : service.module();
    }

    /**
     * Gives each service of a block the label that lists its disposable mounts.
     *
     * @param toSource gives the source of the mounts that an entry stands for
     */
    public static List<Resource> mark(EvaluatedBlock block, List<Resource> resources, UnaryOperator<String> toSource) {
        Value entries = block.body().get(ATTRIBUTE.name());
        SensitiveAttributes.reject(block, ATTRIBUTE.name(), entries);
        List<String> sources = OpaqueValues.texts(entries).map(toSource).toList();
        if (sources.stream().anyMatch(source -> source.contains(" "))) {
            block.error(ATTRIBUTE.name(), "Invalid disposable volume", "A path with a space cannot be disposable.");
        }
        return resources.stream()
                .map(resource -> resource.address().is(Kinds.SERVICE) && !sources.isEmpty()
                        ? marked(resource, sources)
                        : resource)
                .toList();
    }

    private static Resource marked(Resource service, List<String> sources) {
        List<String> mounted = ServiceSpec.of(service.spec()).mounts().stream()
                .flatMap(mount -> mount.source().known().stream())
                .filter(sources::contains)
                .toList();

        return service.withSpec(LocalVolumes.listing(service.spec(), LocalVolumes.DISPOSABLE_LABEL, mounted));
    }
}
