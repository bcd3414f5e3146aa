package io.skep.plans.core.state;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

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
        for (Address old : from) {
            if (!old.kind().equals(to.kind())) {
                throw new UserError("Cannot move " + old + " to " + to + ": the resource kinds " + old.kind() + " and " + to.kind() + " differ. Nothing was changed.");
            }
            boolean several = from.size() > 1;
            if (several && to.key().isPresent()) {
                throw new UserError("Cannot move " + from.size() + " instances to the single instance " + to + ". Omit the brackets so that each instance keeps its key. Nothing was changed.");
            }
            Address now = several ? new Address(to.module(), to.kind(), to.name(), old.key()) : to;
            moves.put(old, now);
            standingOn(old, state).forEach(each -> moves.put(each, now.as(each.kind())));
        }
        return new StateMove(moves, moved(moves, state));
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
        for (Address old : state.resources().keySet()) {
            if (old.isBelow(from.toString())) {
                moves.put(
                        old,
                        old.moved(from, to)
                                .orElseThrow(
                                        () -> new UserError(
                                                "Cannot move all instances of " + from + " to the single instance " + to + ". Name one instance, or omit the brackets so that each keeps its key. Nothing was changed.")));
            }
        }
        if (moves.isEmpty()) {
            throw new UserError("The state has no resources in " + from + ". Run `skep state list` to see all resources.");
        }
        return new StateMove(moves, moved(moves, state));
    }

    private static SortedSet<Address> standingOn(Address old, State state) {
        SortedSet<Address> standing = new TreeSet<>(List.of(old));
        boolean more = true;
        while (more) {
            more = state.resources().values().stream()
                    .filter(each -> each.needs().stream().anyMatch(need -> standing.contains(need)))
                    .map(ResourceState::address)
                    .filter(each -> each.as(old.kind()).equals(old))
                    .toList()
                    .stream()
                    .anyMatch(each -> standing.add(each));
        }
        standing.remove(old);
        return standing;
    }

    private static State moved(SortedMap<Address, Address> moves, State state) {
        SortedMap<Address, ResourceState> resources = new TreeMap<>(state.resources());
        moves.keySet().forEach(old -> resources.remove(old));
        moves.forEach((old, now) -> {
            if (resources.containsKey(now)) {
                throw new UserError(now + " is already in the state. Nothing was changed." + " Remove it with `skep state rm` first, or move it to another address.");
            }
            state.recorded(old).ifPresent(recorded -> resources.put(now, at(now, recorded)));
        });
        resources.replaceAll((_, recorded) -> withNeeds(moves, recorded));
        return new State(state.lineage(), state.serial(), state.topology(), resources, state.outputs());
    }

    private static ResourceState at(Address now, ResourceState old) {
        return new ResourceState(now, old.spec(), old.outputs(), old.needs(), old.progress(), old.since());
    }

    private static ResourceState withNeeds(SortedMap<Address, Address> moves, ResourceState old) {
        SortedSet<Address> needs = old.needs().stream()
                .map(need -> moves.getOrDefault(need, need))
                .collect(Collectors.toCollection(TreeSet::new));
        return new ResourceState(old.address(), old.spec(), old.outputs(), needs, old.progress(), old.since());
    }
}
