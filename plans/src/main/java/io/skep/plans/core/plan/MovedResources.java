package io.skep.plans.core.plan;

import io.skep.plans.core.config.Directives.Move;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.core.state.UnfinishedReplacements;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.PlanWarnings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of applying a topology's {@code moved} blocks to a state. Computing it has no side effects; the new state
 * is stored only when the plan is applied.
 *
 * @param state the state with the new addresses
 * @param entries the journal entries for the moves
 * @param diagnostics conflicts among the blocks, or between a block and the topology or state
 */
record MovedResources(State state, List<JournalEntry> entries, List<Diagnostic> diagnostics) {

    static MovedResources of(Topology topology, State state, ResourceTypes types) {
        // A create-before-destroy replacement deposes the old object first. If the new object is then not created, the
        // apply makes the old object current again when it ends. A killed apply cannot do that, so the plan does it
        // here. An address that awaits an import is skipped, because the import supplies the new object.
        List<JournalEntry> entries = new ArrayList<>(UnfinishedReplacements.undo(
                state,
                topology.directives().imports().keySet().stream()
                        .filter(address -> state.resource(address).isEmpty())
                        .collect(Collectors.toSet())));
        StateBuilder restored = new StateBuilder(state);
        entries.forEach(entry -> restored.apply(state.serial(), entry));
        MovedResources moved =
                new MoveResolver(topology, entries.isEmpty() ? state : restored.build(), types).resolve();
        List<Diagnostic> diagnostics = new ArrayList<>(moved.diagnostics());
        for (JournalEntry entry : entries) {
            // The undone replacement may have come from replace_triggered_by. If the triggering change has been
            // applied, this plan will not replace the resource again, so warn the user.
            if (entry instanceof JournalEntry.Moved(var _, Address to)
                    && !topology.directives().lifecycle(to).triggers().isEmpty()) {
                diagnostics.add(PlanWarnings.REPLACEMENT_INTERRUPTED
                        .about(
                                to,
                                "The last apply ended before it replaced " + to
                                        + ", and replace_triggered_by does not fire twice.")
                        .withHint("If this plan does not replace it, add " + Command.quote("-replace=" + to) + "."));
            }
        }
        entries.addAll(moved.entries());
        return new MovedResources(moved.state(), entries, diagnostics);
    }

    private static final class MoveResolver {
        private final Topology topology;
        private final State state;
        private final ResourceTypes types;
        private final Map<Address, Move> bySource = new HashMap<>();
        /** The moves of whole modules, most specific first. */
        private final List<Move> moduleMoves;

        private final List<Diagnostic> diagnostics = new ArrayList<>();

        MoveResolver(Topology topology, State state, ResourceTypes types) {
            this.topology = topology;
            this.state = state;
            this.types = types;
            this.moduleMoves = topology.directives().moves().stream()
                    .filter(move -> move.from().isModule())
                    .sorted(Comparator.comparingInt(
                            move -> -move.from().toString().length()))
                    .toList();
        }

        MovedResources resolve() {
            Map<Address, Move> byDestination = new HashMap<>();
            for (Move move : topology.directives().moves()) {
                checkUnique(bySource.put(move.from(), move), move, "move " + move.from(), "from");
                checkUnique(byDestination.put(move.to(), move), move, "move a resource to " + move.to(), "to");
                if (renamesCompositeBlock(move)) {
                    addError(
                            "Cannot move resource",
                            move.from() + " (" + move.location()
                                    + ") is not a resource itself, and its resources are named after it. Moving it to "
                                    + move.to() + " would still destroy and recreate them.",
                            "Keep the old name, or set name = \"" + move.from().dashedName()
                                    + "\" in the block. Remove the moved block if you intend to recreate them.");
                } else if (isStillDeclared(move)) {
                    addError(
                            "Moved resource is still declared",
                            move.from() + " is moved to " + move.to() + " (" + move.location()
                                    + "), but the topology still declares it.",
                            "Rename its block, or remove the moved block.");
                }
            }
            StateBuilder builder = new StateBuilder(state);
            List<JournalEntry> entries = new ArrayList<>();
            for (ResourceState stored : state.resources().values()) {
                Address destination = finalAddress(stored.address());
                if (!destination.equals(stored.address()) && checkMovable(stored, destination)) {
                    if (isOccupied(builder, destination)) {
                        reportOccupied(stored.address(), destination);
                    } else {
                        move(builder, entries, stored.address(), destination);
                    }
                }
            }
            followCount(builder, entries);
            followIdentities(builder, entries);
            restoreDeposed(builder, entries);
            return new MovedResources(builder.build(), entries, diagnostics);
        }

        /** As in Terraform, a provider's resource keeps its object as instance 0 when its block gains or loses {@code count}. */
        private void followCount(StateBuilder builder, List<JournalEntry> entries) {
            Optional<String> first = Optional.of("0");
            for (Address from : state.resources().keySet()) {
                if (Kinds.isProviderResource(from.kind())
                        && (from.key().isEmpty() || from.key().equals(first))) {
                    Address to = from.keyed(from.key().isEmpty() ? first : Optional.empty());
                    if (topology.resources().containsKey(to)
                            && builder.resource(from).isPresent()
                            && !isOccupied(builder, to)) {
                        move(builder, entries, from, to);
                    }
                }
            }
        }

        /** Moves each resource that the topology now has at another address, such as a volume that keeps its name. */
        private void followIdentities(StateBuilder builder, List<JournalEntry> entries) {
            Map<List<String>, Address> leaving = new HashMap<>();
            for (Address from : state.resources().keySet()) {
                if (!topology.resources().containsKey(from) && !from.isDeposed()) {
                    builder.resource(from)
                            .flatMap(stored -> identity(from, stored.spec()))
                            .ifPresent(identity -> leaving.put(identity, from));
                }
            }
            if (leaving.isEmpty()) {
                return;
            }
            for (Resource desired : topology.resources().values()) {
                Address to = desired.address();
                if (!isOccupied(builder, to)) {
                    identity(to, desired.spec())
                            .map(leaving::remove)
                            .ifPresent(from -> moveWithCompanions(builder, entries, from, to));
                }
            }
        }

        private Optional<List<String>> identity(Address address, Entries spec) {
            return types.find(address.kind())
                    .flatMap(type -> Naming.of(type).identity(spec))
                    .map(name -> List.of(address.kind(), name));
        }

        private void moveWithCompanions(StateBuilder builder, List<JournalEntry> entries, Address from, Address to) {
            move(builder, entries, from, to);
            for (String kind : Naming.of(types.of(to)).companionKinds()) {
                if (builder.resource(from.as(kind)).isPresent() && !isOccupied(builder, to.as(kind))) {
                    move(builder, entries, from.as(kind), to.as(kind));
                }
            }
        }

        /**
         * Restores a deposed instance to its original address if the topology asks for it again, for example because
         * the user reverted a change. The unfinished replacement is deposed in its place and will be destroyed.
         */
        private void restoreDeposed(StateBuilder builder, List<JournalEntry> entries) {
            for (ResourceState stored : state.resources().values()) {
                Address deposed = stored.address();
                Address current = deposed.withoutDeposedSuffix();
                Resource desired = topology.resources().get(current);
                if (!deposed.isDeposed() || desired == null || !hasSameName(stored, desired)) {
                    continue;
                }
                builder.resource(current)
                        .filter(candidate -> !hasSameName(candidate, desired))
                        .ifPresent(_ ->
                                move(builder, entries, current, builder.build().nextDeposedAddress(current)));
                if (builder.resource(current).isEmpty()) {
                    move(builder, entries, deposed, current);
                }
            }
        }

        /** Returns whether the stored and the desired object cannot coexist, as when both have the same name. */
        private boolean hasSameName(ResourceState stored, Resource desired) {
            return Naming.of(types.of(desired.address()))
                    .coexistenceConflict(desired.address(), stored.spec(), desired.spec())
                    .isPresent();
        }

        /**
         * Returns whether the state has a resource at an address. The entry of a failed create does not count, because
         * it has no real object. A move overwrites such an entry.
         */
        private static boolean isOccupied(StateBuilder builder, Address address) {
            return builder.resource(address)
                    .filter(stored -> !stored.isFailedCreate())
                    .isPresent();
        }

        private void move(StateBuilder builder, List<JournalEntry> entries, Address from, Address to) {
            JournalEntry entry = new JournalEntry.Moved(from, to);
            entries.add(entry);
            builder.apply(state.serial(), entry);
        }

        /**
         * Returns whether the move renames a block that only generates other resources, such as a stack. Such a block
         * has no state entry to move. It is recognized by the names of the generated resources, such as
         * {@code shop_web} for the stack {@code shop}.
         */
        private boolean renamesCompositeBlock(Move move) {
            return !move.from().isModule()
                    && types.find(move.from().kind()).isEmpty()
                    && !move.from().dashedName().equals(move.to().dashedName())
                    && topology.resources().keySet().stream()
                            .anyMatch(address -> address.dashedName()
                                    .matches(Pattern.quote(move.to().dashedName())
                                            + (move.to().key().isEmpty() ? "(-.*)?_.*" : "_.*")));
        }

        private boolean isStillDeclared(Move move) {
            if (move.from().isModule()) {
                return topology.resources().keySet().stream()
                        .anyMatch(candidate -> candidate
                                .afterModuleMove(move.from(), move.to())
                                .isPresent());
            }
            boolean sameBlock = move.to().block().equals(move.from().block());
            return topology.resources().keySet().stream()
                    .anyMatch(candidate -> candidate.equals(move.from())
                            || (!sameBlock
                                    && move.from().key().isEmpty()
                                    && move.to().key().isEmpty()
                                    && candidate.block().equals(move.from())));
        }

        /** Follows a chain of moves and returns the final address. */
        private Address finalAddress(Address start) {
            Set<Address> visited = new LinkedHashSet<>();
            Address current = start;
            // The size limit is needed because modules moved into each other produce ever longer addresses that never
            // repeat.
            while (visited.add(current) && visited.size() <= 2 * bySource.size() + 1) {
                Optional<Address> next = nextAddress(current);
                if (next.isEmpty()) {
                    return current;
                }
                current = next.get();
            }
            String path = visited.stream().map(Address::toString).collect(Collectors.joining(" to "));
            addError(
                    "Cycle in moved blocks",
                    "The moved blocks form a cycle: " + path + " to " + current + ".",
                    "Remove one of these moved blocks.");
            return start;
        }

        private Optional<Address> nextAddress(Address current) {
            Move exact = bySource.get(current);
            if (exact != null) {
                return Optional.of(exact.to());
            }
            Move blockMove = bySource.get(current.block());
            // A move of a whole block keeps each instance's key. If there is no such move, or its destination is a
            // single instance, only the move of an enclosing module can apply.
            return blockMove == null || blockMove.to().key().isPresent()
                    ? moduleMoves.stream()
                            .flatMap(move -> current.afterModuleMove(move.from(), move.to()).stream())
                            .findFirst()
                    : Optional.of(blockMove.to().keyed(current.key()));
        }

        private boolean checkMovable(ResourceState stored, Address destination) {
            Optional<String> restriction =
                    Naming.of(types.of(destination)).moveRestriction(stored.address(), destination, stored.spec());
            restriction.ifPresent(reason -> addError(
                    "Cannot move resource",
                    stored.address() + " cannot be moved to " + destination + " without being replaced: " + reason
                            + ".",
                    "Remove the moved block to destroy and recreate the resource, or keep its old name."));
            return restriction.isEmpty();
        }

        private void reportOccupied(Address from, Address destination) {
            addError(
                    "Move destination already exists",
                    from + " cannot be moved to " + destination
                            + ", because the state already has a resource at that address.",
                    "Remove the moved block, or remove one of the two resources first.");
        }

        private void checkUnique(@Nullable Move first, Move second, String action, String attribute) {
            if (first != null) {
                addError(
                        "Ambiguous moved blocks",
                        "Two moved blocks (" + first.location() + ", " + second.location() + ") " + action + ".",
                        "Use each address as the \"" + attribute + "\" of only one moved block.");
            }
        }

        private void addError(String summary, String detail, String hint) {
            diagnostics.add(Diagnostic.error(summary, detail).withHint(hint));
        }
    }
}
