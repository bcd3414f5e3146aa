package io.skep.plans.core.model;

import io.skep.plans.core.model.ResourceType.Heading;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The registry of resource types by kind and of step classes by name. Immutable. */
public final class ResourceTypes {
    private final Map<String, ResourceType> byKind = new LinkedHashMap<>();
    private final SortedMap<String, Class<? extends Step>> stepClasses = new TreeMap<>();
    private final Map<Class<?>, String> stepNames = new LinkedHashMap<>();

    /**
     * Creates the registry. Throws {@link IllegalArgumentException} if two types share a kind or a step name, which is
     * a bug.
     */
    public ResourceTypes(List<? extends ResourceType> types) {
        for (ResourceType type : types) {
            require(byKind.putIfAbsent(type.kind(), type) == null, "duplicate resource type " + type.kind());
            type.stepClasses().forEach((name, stepClass) -> {
                Class<? extends Step> existing = stepClasses.putIfAbsent(name, stepClass);
                require(existing == null || existing.equals(stepClass), "duplicate step name " + name);
                stepNames.put(stepClass, name);
            });
        }
    }

    /**
     * Returns the type of a resource. An unknown kind means that another version of skep wrote the state or plan, and
     * throws {@link UserError}.
     */
    public ResourceType of(Address address) {
        return find(address.kind())
                .orElseThrow(() -> new UserError("This version of skep does not support the resource type \""
                        + address.kind() + "\" of " + address + ". Use the version of skep that wrote the state."));
    }

    /** Returns the type for a kind, if there is one. */
    public Optional<ResourceType> find(String kind) {
        return Optional.ofNullable(byKind.get(kind))
                .or(() -> Optional.ofNullable(byKind.get(Kinds.RESOURCE)).filter(_ -> Kinds.isProviderResource(kind)));
    }

    /** Returns the heading under which a plan lists a resource. */
    public Heading heading(Address address) {
        return find(address.kind()).map(ResourceType::heading).orElse(Heading.OTHERS);
    }

    /** Returns the changes by heading, with dependencies before their dependents. */
    public SortedMap<Heading, List<Change>> byHeading(List<Change> changes) {
        SortedMap<Heading, List<Change>> groups =
                new TreeMap<>(Comparator.comparingInt(Heading::rank).thenComparing(Heading::title));
        changes.forEach(change -> groups.computeIfAbsent(heading(change.address()), _ -> new ArrayList<>())
                .add(change));
        return groups;
    }

    /** Returns all step classes by name. */
    public SortedMap<String, Class<? extends Step>> stepClasses() {
        return new TreeMap<>(stepClasses);
    }

    /** Returns the name under which a step's class is registered. */
    public Optional<String> nameOf(Step step) {
        return Optional.ofNullable(stepNames.get(step.getClass()));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
