package io.skep.swarm.node.outage;

import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * Adds the edges that make {@link Turn}s run one after the other. The caller gives a preferred order, which yields to
 * the edges that the graph already has.
 *
 * <p>For example, the workers a, b and c are replaced one at a time, but a's volume must move to the new c. So a's last
 * step already waits for c's first step, and the order becomes c, a, b.
 *
 * <p>If two turns each wait for the other's first step, neither can go first. They are reported as an {@link Overlap}.
 */
final class TurnSequence {

    /** Turns of which {@code width} may run together. */
    record Group(List<Turn> turns, int width) {

        static Group oneAtATime(List<Turn> turns) {
            return new Group(turns, 1);
        }

        static Group together(List<Turn> turns) {
            return new Group(turns, Integer.MAX_VALUE);
        }
    }

    /** Two turns that cannot be put one after the other. */
    record Overlap(Turn one, Turn other) {}

    /**
     * A turn that is yet to be placed.
     *
     * @param group the index of the turn's group
     * @param awaited tests whether the turn's last step waits for a given step
     */
    private record Candidate(Turn turn, int group, Predicate<Node> awaited) {

        /** Returns whether this turn cannot end before the other one has begun. */
        boolean needs(Candidate other) {
            return awaited.test(other.turn.first());
        }
    }

    private final StepGraph graph;
    private final List<List<Turn>> batches = new ArrayList<>();
    private final List<Overlap> overlaps = new ArrayList<>();

    /** Adds the edges to the graph. */
    TurnSequence(StepGraph graph, List<Group> preferred) {
        this.graph = graph;
        List<Group> groups =
                preferred.stream().filter(group -> !group.turns().isEmpty()).toList();
        if (groups.size() == 1
                && groups.getFirst().turns().size() <= groups.getFirst().width()) {
            batches.add(groups.getFirst().turns());
        } else {
            cutIntoBatches(inDependencyOrder(candidates(groups)), groups);
            linkBatches();
        }
    }

    /** Returns the turns that may run together, in order. */
    List<List<Turn>> batches() {
        return batches;
    }

    /**
     * Returns the pairs of turns that should run one after the other, but cannot. Recoveries are never listed, because
     * they take no node out of service.
     */
    List<Overlap> overlaps() {
        return overlaps;
    }

    private List<Candidate> candidates(List<Group> groups) {
        List<Candidate> candidates = new ArrayList<>();
        for (int index = 0; index < groups.size(); index++) {
            for (Turn turn : groups.get(index).turns()) {
                candidates.add(new Candidate(turn, index, graph.awaitedBy(List.of(turn.last()))));
            }
        }
        return candidates;
    }

    /** Moves each turn ahead of those that need it, and otherwise keeps the order. */
    private static List<Candidate> inDependencyOrder(List<Candidate> candidates) {
        List<Candidate> inDependencyOrder = new ArrayList<>();
        BitSet visited = new BitSet();
        for (int index = 0; index < candidates.size(); index++) {
            visit(candidates, index, visited, inDependencyOrder);
        }
        return inDependencyOrder;
    }

    /** Appends a turn to the result, after the turns that it needs. This is a depth-first topological sort. */
    private static void visit(
            List<Candidate> candidates, int index, BitSet visited, List<Candidate> inDependencyOrder) {
        if (visited.get(index)) {
            return;
        }
        visited.set(index);
        Candidate candidate = candidates.get(index);
        for (int other = visited.nextClearBit(0); other < candidates.size(); other = visited.nextClearBit(other + 1)) {
            if (candidate.needs(candidates.get(other)) && !candidates.get(other).needs(candidate)) {
                visit(candidates, other, visited, inDependencyOrder);
            }
        }
        inDependencyOrder.add(candidate);
    }

    private void cutIntoBatches(List<Candidate> candidates, List<Group> groups) {
        int current = -1;
        for (Candidate candidate : candidates) {
            if (candidate.group() != current
                    || batches.getLast().size() == groups.get(current).width()) {
                batches.add(new ArrayList<>());
                current = candidate.group();
            }
            batches.getLast().add(candidate.turn());
        }
    }

    /** Linking neighbors is enough until one such link fails. From then on, each batch is linked to all earlier ones. */
    private void linkBatches() {
        boolean isChainIntact = true;
        for (int later = 1; later < batches.size(); later++) {
            isChainIntact &= link(batches.get(later - 1), batches.get(later));
            for (int earlier = later - 2; earlier >= 0 && !isChainIntact; earlier--) {
                link(batches.get(earlier), batches.get(later));
            }
        }
    }

    /** Returns whether every later turn now starts after every earlier one has ended. */
    private boolean link(List<Turn> earlier, List<Turn> later) {
        boolean isLinked = true;
        for (Turn first : earlier) {
            for (Turn next : later) {
                if (!graph.prefer(next.first(), first.last())) {
                    isLinked = false;
                    linkInReverse(first, next);
                }
            }
        }
        return isLinked;
    }

    /**
     * Tries the opposite order for two turns whose preferred order would form a cycle, and notes an overlap if that
     * fails too.
     */
    private void linkInReverse(Turn first, Turn next) {
        boolean mayOverlap = first.node().equals(next.node())
                || first.kind() == Turn.Kind.RECOVERY
                || next.kind() == Turn.Kind.RECOVERY;
        boolean isLinked = graph.prefer(first.first(), next.last());
        if (!isLinked && !mayOverlap) {
            overlaps.add(new Overlap(first, next));
        }
    }
}
