package io.skep.plans.core.plan;

import io.skep.plans.core.config.Directives.Move;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of applying a topology's {@code moved} blocks to a state. Computing it has no side effects; the new state
 * is stored only when the plan is applied.
 *
 * @param state the state with the new addresses
 * @param entries the journal entries for the moves
 * @param problems conflicts among the blocks, or between a block and the topology or state
 */
record MovedResources(State state, List<JournalEntry> entries, List<Diagnostic> problems) {

    static MovedResources of(Topology topology, State state, ResourceTypes types) {
        return new Reckoning(topology, state, types).moves();
    }

    private static final class Reckoning {
        private final Topology topology;
        private final State state;
        private final ResourceTypes types;
        private final Map<Address, Move> bySource = new HashMap<>();
        /** The moves of whole modules, most specific first. */
        private final List<Move> ofModules;

        private final List<Diagnostic> problems = new ArrayList<>();

        Reckoning(Topology topology, State state, ResourceTypes types) {
            this.topology = topology;
            this.state = state;
            this.types = types;
            this.ofModules = topology.directions().moves().stream()
                    .filter(move -> move.from().isModule())
                    .sorted(Comparator.comparingInt(
                            move -> -move.from().toString().length()))
                    .toList();
        }

        MovedResources moves() {
            Map<Address, Move> byGoal = new HashMap<>();
            for (Move move : topology.directions().moves()) {
                once(bySource.put(move.from(), move), move, "move " + move.from(), "from");
                once(byGoal.put(move.to(), move), move, "move a resource to " + move.to(), "to");
                if (renamesParts(move)) {
                    problem(
                            "Cannot move resource",
                            move.from() + " (" + move.place() + ") is not a resource itself, and its resources are named after it. Moving it to " + move.to() + " would still destroy and recreate them.",
                            "Keep the old name, or remove the moved block if you intend to recreate them.");
                } else if (stillWanted(move)) {
                    problem(
                            "Moved resource is still declared",
                            move.from() + " is moved to " + move.to() + " (" + move.place() + "), but the topology still declares it.",
                            "Rename its block, or remove the moved block.");
                }
            }
            StateBuilder ledger = new StateBuilder(state);
            List<JournalEntry> entries = new ArrayList<>();
            for (ResourceState recorded : state.resources().values()) {
                Address goal = goal(recorded.address());
                if (!goal.equals(recorded.address()) && mayMove(recorded, goal)) {
                    if (ledger.recorded(goal).isPresent()) {
                        taken(recorded.address(), goal);
                    } else {
                        move(ledger, entries, recorded.address(), goal);
                    }
                }
            }
            reinstated(ledger, entries);
            return new MovedResources(ledger.state(), entries, problems);
        }

        /**
         * Moves a deposed instance that is desired again back to its address. Its unfinished replacement is deposed
         * instead, to be destroyed.
         */
        private void reinstated(StateBuilder ledger, List<JournalEntry> entries) {
            for (ResourceState recorded : state.resources().values()) {
                Address former = recorded.address();
                Address current = former.current();
                Resource wanted = topology.resources().get(current);
                if (!former.isFormer() || wanted == null || !sameName(recorded, wanted)) {
                    continue;
                }
                ledger.recorded(current)
                        .filter(each -> !sameName(each, wanted))
                        .ifPresent(_ -> move(ledger, entries, current, free(ledger, current)));
                if (ledger.recorded(current).isEmpty()) {
                    move(ledger, entries, former, current);
                }
            }
        }

        private boolean sameName(ResourceState recorded, Resource wanted) {
            return types.of(wanted.address())
                    .alone(wanted.address(), recorded.spec(), wanted.spec())
                    .isPresent();
        }

        private static Address free(StateBuilder ledger, Address current) {
            int number = 1;
            while (ledger.recorded(current.former(number)).isPresent()) {
                number++;
            }
            return current.former(number);
        }

        private void move(StateBuilder ledger, List<JournalEntry> entries, Address from, Address to) {
            JournalEntry entry = new JournalEntry.Moved(from, to);
            entries.add(entry);
            ledger.enter(state.serial(), entry);
        }

        /**
         * Returns whether the move renames a block that is not a resource itself, and so has no state entry to move.
         */
        private boolean renamesParts(Move move) {
            return !move.from().isModule()
                    && types.find(move.from().kind()).isEmpty()
                    && !move.from().plainName().equals(move.to().plainName());
        }

        private boolean stillWanted(Move move) {
            if (move.from().isModule()) {
                return topology.resources().keySet().stream()
                        .anyMatch(each -> each.moved(move.from(), move.to()).isPresent());
            }
            boolean within = move.to().block().equals(move.from().block());
            return topology.resources().keySet().stream()
                    .anyMatch(each -> each.equals(move.from())
                            || (!within
                                    && move.from().key().isEmpty()
                                    && move.to().key().isEmpty()
                                    && each.block().equals(move.from())));
        }

        /** Follows a chain of moves and returns the final address. */
        private Address goal(Address start) {
            Set<Address> way = new LinkedHashSet<>();
            Address at = start;
            // The size limit is needed because modules moved into each other produce ever longer addresses that never
            // repeat.
            while (way.add(at) && way.size() <= 2 * bySource.size() + 1) {
                Optional<Address> next = next(at);
                if (next.isEmpty()) {
                    return at;
                }
                at = next.get();
            }
            String path = way.stream().map(Address::toString).collect(Collectors.joining(" to "));
            problem("Cycle in moved blocks", "The moved blocks form a cycle: " + path + " to " + at + ".", "Remove one of these moved blocks.");
            return start;
        }

        private Optional<Address> next(Address at) {
            Move exact = bySource.get(at);
            if (exact != null) {
                return Optional.of(exact.to());
            }
            Move whole = bySource.get(at.block());
            return whole == null || whole.to().key().isPresent()
                    ? ofModules.stream()
                            .flatMap(move -> at.moved(move.from(), move.to()).stream())
                            .findFirst()
                    : Optional.of(whole.to().keyed(at.key()));
        }

        private boolean mayMove(ResourceState recorded, Address goal) {
            Optional<String> why = types.of(goal).bound(recorded.address(), goal, recorded.spec());
            why.ifPresent(reason -> problem(
                    "Cannot move resource",
                    recorded.address() + " cannot be moved to " + goal + " without being replaced: " + reason + ".",
                    "Remove the moved block to destroy and recreate the resource, or keep its old name."));
            return why.isEmpty();
        }

        private void taken(Address from, Address goal) {
            problem(
                    "Move destination already exists",
                    from + " cannot be moved to " + goal + ", because the state already has a resource at that address.",
                    "Remove the moved block, or remove one of the two resources first.");
        }

        private void once(@Nullable Move first, Move second, String what, String side) {
            if (first != null) {
                problem(
                        "Ambiguous moved blocks",
                        "Two moved blocks (" + first.place() + ", " + second.place() + ") " + what + ".",
                        "Use each address as the \"" + side + "\" of only one moved block.");
            }
        }

        private void problem(String summary, String detail, String hint) {
            problems.add(Diagnostic.error(summary, detail).withHint(hint));
        }
    }
}
