package io.skep.plans.core.state;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Traversal;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The result of moving resources to new addresses: a state in which the resources and all dependencies on them are
 * updated.
 *
 * @param moves the new address for each old address
 */
public record StateMove(SortedMap<Address, Address> moves, State state) {
    public StateMove {
        moves = Collections.unmodifiableSortedMap(new TreeMap<>(moves));
    }

    /**
     * Moves one resource, or all its instances, together with the dependent resources from the same block. For example,
     * the engine and the node of a host share its name and move with it.
     *
     * @param from addresses in the state; more than one only if they are instances of the same resource
     * @param to the new address; without a key if several instances move, because they keep their keys
     * @throws UserError if the kinds differ or a new address is already in the state
     */
    public static StateMove of(List<Address> from, Address to, State state) {
        TreeMap<Address, Address> moves = new TreeMap<>();
        for (Address source : from) {
            if (source.is(Kinds.PROVIDER)) {
                throw new UserError("Cannot move " + source
                        + ": a provider configuration follows the topology. Nothing was changed.");
            }
            if (!Kinds.canMove(source.kind(), to.kind())) {
                throw new UserError("Cannot move " + source + " to " + to + ": the resource kinds " + source.kind()
                        + " and " + to.kind() + " differ. Nothing was changed.");
            }
            boolean multipleInstances = from.size() > 1;
            if (multipleInstances && to.key().isPresent()) {
                throw new UserError("Cannot move " + from.size() + " instances to the single instance " + to
                        + ". Omit the brackets so that each instance keeps its key. Nothing was changed.");
            }
            Address target = multipleInstances ? new Address(to.module(), to.kind(), to.name(), source.key()) : to;
            moves.put(source, target);
            dependentsFromSameBlock(source, state)
                    .forEach(dependent -> moves.put(dependent, target.as(dependent.kind())));
        }
        return new StateMove(moves, applyMoves(moves, state));
    }

    /**
     * Moves all resources in a module, or in all its instances.
     *
     * @param from the module path, such as {@code module.shop} or {@code module.shop["a"]}
     * @throws UserError if the state has no resources in the module, several instances would get the same address, or a
     *     new address is already in the state
     */
    public static StateMove ofModule(Address from, Address to, State state) {
        TreeMap<Address, Address> moves = new TreeMap<>();
        for (Address source : state.resources().keySet()) {
            // A provider configuration is not moved. The stored objects refer to its old address until an apply gives
            // them the new configuration.
            if (source.isInModule(from.toString()) && !source.is(Kinds.PROVIDER)) {
                moves.put(
                        source,
                        source.afterModuleMove(from, to)
                                .orElseThrow(
                                        () -> new UserError(
                                                "Cannot move all instances of " + from + " to the single instance " + to
                                                        + ". Name one instance, or omit the brackets so that each keeps its key. Nothing was changed.")));
            }
        }
        if (moves.isEmpty()) {
            throw new UserError(
                    "The state has no resources in " + from + ". Run `skep state list` to see all resources.");
        }
        return new StateMove(moves, applyMoves(moves, state));
    }

    /**
     * Returns the resources that depend on {@code source}, directly or through each other, and whose addresses differ
     * from its address only in their kind. For a host, these are its engine and its node. A provider's resource has
     * none.
     */
    private static Set<Address> dependentsFromSameBlock(Address source, State state) {
        List<Address> siblings = state.resources().keySet().stream()
                .filter(other -> other.as(source.kind()).equals(source) && !Kinds.isFromProvider(other.kind()))
                .toList();
        Function<Address, Collection<Address>> dependents = dependency -> siblings.stream()
                .filter(sibling ->
                        !sibling.equals(source) && state.dependencies(sibling).contains(dependency))
                .toList();
        return Kinds.isFromProvider(source.kind()) ? Set.of() : Traversal.from(dependents.apply(source), dependents);
    }

    private static State applyMoves(SortedMap<Address, Address> moves, State state) {
        SortedMap<Address, ResourceState> resources = new TreeMap<>(state.resources());
        moves.keySet().forEach(source -> resources.remove(source));
        moves.forEach((source, target) -> {
            ResourceState occupant = resources.get(target);
            if (occupant != null && !occupant.isFailedCreate()) {
                throw new UserError(target + " is already in the state. Nothing was changed."
                        + " Remove it with `skep state rm` first, or move it to another address.");
            }
            state.resource(source).ifPresent(resourceState -> resources.put(target, resourceState.withAddress(target)));
        });
        resources.replaceAll((_, resourceState) -> resourceState.withMovedDependencies(moves));
        SortedSet<Address> protections = new TreeSet<>();
        state.protections().forEach(address -> protections.add(moves.getOrDefault(address, address)));
        return new State(
                state.lineage(),
                state.serial(),
                state.topology(),
                resources,
                state.outputs(),
                state.releases(),
                protections);
    }
}
