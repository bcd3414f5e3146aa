package io.skep.cli.context;

import io.skep.cli.components.Components;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.scope.Holding;
import io.skep.plans.core.config.scope.Unresolved;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.selection.AddressMatcher;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.TopologyWarnings;
import io.skep.swarm.service.image.ImagePlacement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads a topology without the stacks that a command does not need, so that each application's pipeline needs only its own
 * files and secrets. The state stands in for those stacks (see {@link Holding}). If that does not give a complete topology,
 * the result is the whole topology, with its errors.
 *
 * @param state loads the present state
 */
public record PartialTopology(
        SkepCommand skep, Components components, List<VariableInput> inputs, Supplier<Optional<State>> state) {
    /** Returns the topology for a plan with these {@code -target} patterns. */
    public LoadedTopology forTargets(LoadedTopology whole, List<String> targets) {
        Predicate<Address> isTarget =
                address -> !AddressMatcher.match(targets, "target", List.of(address), new Diagnostics())
                        .isEmpty();
        if (targets.isEmpty()
                || whole.lacksProvider()
                || (isValid(whole) && !reachesOtherStack(whole.topology().orElseThrow(), isTarget))) {
            return whole;
        }
        return read(isTarget, state)
                .filter(part -> declaresAll(part.topology().orElseThrow(), targets))
                .orElse(whole);
    }

    /** Returns the topology for a command that works on what has been applied. It holds only the stacks that cannot be read. */
    public LoadedTopology forCommand(LoadedTopology whole) {
        if (whole.topology().isPresent() || whole.lacksProvider()) {
            return whole;
        }
        Optional<State> applied =
                readableState().filter(found -> !found.resources().isEmpty());
        Optional<LoadedTopology> allHeld = applied.flatMap(_ -> read(_ -> false, () -> applied));
        if (allHeld.isEmpty()) {
            return whole;
        }
        // Only a stack that is read tells the content of its secrets, which a command must hide.
        Set<Address> readable =
                Set.copyOf(allHeld.get()
                                .topology()
                                .orElseThrow()
                                .directives()
                                .generators()
                                .values())
                        .stream()
                        .filter(stack -> read(stack::equals, () -> applied).isPresent())
                        .collect(Collectors.toSet());
        LoadedTopology part = read(readable::contains, () -> applied).orElse(allHeld.get());
        List<Diagnostic> problems = new ArrayList<>(part.problems());
        List<Diagnostic> errors =
                whole.problems().stream().filter(Diagnostic::isError).toList();
        if (errors.stream().allMatch(LoadedTopology::isUnsetValue)) {
            StoredTopology.missingValues(errors, "The state stands in for what needs that value.")
                    .forEach(problems::add);
        } else {
            problems.add(TopologyWarnings.BLOCKS_LEFT_OUT.about(
                    heldBlocks(part),
                    "The state stands in for what cannot be read here. "
                            + errors.getFirst().detail()));
        }
        return new LoadedTopology(part.topology(), problems, part.resolver(), part.reader());
    }

    /** Returns the stacks and other blocks that the state stands in for. */
    public static List<Address> heldBlocks(LoadedTopology loaded) {
        return loaded.topology().stream()
                .map(Topology::directives)
                .flatMap(directives -> directives.held().stream()
                        .map(held -> directives.generators().getOrDefault(held, held)))
                .distinct()
                .sorted()
                .toList();
    }

    /** The errors of an invalid topology may be why its state cannot be opened, and they say more. */
    private Optional<State> readableState() {
        try {
            return state.get();
        } catch (UserError _) {
            return Optional.empty();
        }
    }

    private Optional<LoadedTopology> read(Predicate<Address> isNeeded, Supplier<Optional<State>> stored) {
        try {
            LoadedTopology part = LoadedTopology.read(
                            skep, components, inputs, Optional.of(() -> holding(isNeeded, stored.get())))
                    .withValuesOf(stored, components);
            return Optional.of(part)
                    .filter(PartialTopology::isValid)
                    .filter(found -> found.topology().orElseThrow().evaluation().isComplete());
        } catch (Unresolved | UserError _) {
            // A setting of the whole topology, such as its name or its backend, needs the missing input.
            return Optional.empty();
        }
    }

    private static boolean isValid(LoadedTopology loaded) {
        return loaded.topology().isPresent();
    }

    private static Holding holding(Predicate<Address> isNeeded, Optional<State> state) {
        SortedMap<Address, Resource> resources = new TreeMap<>();
        state.stream()
                .flatMap(found -> found.resources().values().stream())
                .filter(stored -> !stored.address().isDeposed())
                .forEach(stored -> resources.put(
                        stored.address(),
                        new Resource(stored.address(), stored.spec(), stored.dependencies(), "the state")));
        ImagePlacement.restoreKeepImage(resources);
        return new Holding(
                isNeeded,
                LoadedTopology::isMissingInput,
                resources,
                state.map(State::outputs).orElseGet(TreeMap::new));
    }

    /** Returns whether a stack is a target, and the targets depend on a stack that is none. */
    private static boolean reachesOtherStack(Topology topology, Predicate<Address> isTarget) {
        Map<Address, Address> stacks = topology.directives().generators();
        if (stacks.values().stream().distinct().noneMatch(isTarget)) {
            return false;
        }
        Set<Address> reached = topology.resources().keySet().stream()
                .filter(isTarget.or(address -> isTarget.test(stacks.getOrDefault(address, address))))
                .collect(Collectors.toCollection(HashSet::new));
        Deque<Address> queue = new ArrayDeque<>(reached);
        while (!queue.isEmpty()) {
            Resource resource = topology.resources().get(queue.remove());
            for (Address dependency : resource == null ? Set.<Address>of() : resource.dependencies()) {
                if (reached.add(dependency)) {
                    if (stacks.containsKey(dependency)) {
                        return true;
                    }
                    queue.add(dependency);
                }
            }
        }
        return false;
    }

    /** A target that matches nothing here may be new in a stack that was not read. One that is held needs a missing input. */
    private boolean declaresAll(Topology topology, List<String> targets) {
        Set<Address> held = topology.directives().held();
        Set<Address> candidates = new HashSet<>(topology.resources().keySet());
        candidates.addAll(topology.directives().generators().values());
        Set<Address> heldOwners = new HashSet<>(held);
        state.get().stream()
                .flatMap(found -> found.resources().values().stream())
                .forEach(stored -> {
                    Optional<Address> owner = Values.textOf(stored.spec(), ResourceState.DECLARED_BY)
                            .map(Address::parse);
                    Set<Address> names = held.contains(stored.address()) ? heldOwners : candidates;
                    names.add(stored.address());
                    owner.ifPresent(names::add);
                });
        Diagnostics unmatched = new Diagnostics();
        AddressMatcher.match(targets, "target", candidates, unmatched);
        return !unmatched.hasErrors()
                && AddressMatcher.match(targets, "target", heldOwners, new Diagnostics())
                        .isEmpty();
    }
}
