package io.skep.swarm.outage;

import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * Puts turns one after the other, in a preferred order that gives way to the edges which the graph has already.
 *
 * <p>For example, the workers a, b and c are replaced one at a time, but a's volume must move to the new c. So a's last step already
 * waits for c's first, and the order becomes c, a, b. Only if two turns each wait for the other's first step do they overlap.
 */
final class TurnSequence {

    /** Turns of which {@code width} may run together. */
    record Group(List<Turn> turns, int width) {

        static Group inTurn(List<Turn> turns) {
            return new Group(turns, 1);
        }

        static Group together(List<Turn> turns) {
            return new Group(turns, Integer.MAX_VALUE);
        }
    }

    /** Two turns that cannot be put one after the other. */
    record Overlap(Turn one, Turn other) {}

    /** A turn, the position of its group, and a test for the steps that its last step waits for. */
    private record Entry(Turn turn, int group, Predicate<Node> awaited) {

        boolean needs(Entry other) {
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
            cutIntoBatches(sorted(entries(groups)), groups);
            linkBatches();
        }
    }

    /** Returns the turns that may run together, in order. */
    List<List<Turn>> batches() {
        return batches;
    }

    /** Returns the turns that overlap although they are in different batches, and that each take something away from another node. */
    List<Overlap> overlaps() {
        return overlaps;
    }

    private List<Entry> entries(List<Group> groups) {
        List<Entry> entries = new ArrayList<>();
        for (int index = 0; index < groups.size(); index++) {
            for (Turn turn : groups.get(index).turns()) {
                entries.add(new Entry(turn, index, graph.awaitedBy(List.of(turn.last()))));
            }
        }
        return entries;
    }

    /** Moves each turn ahead of those that need it, and otherwise keeps the order. */
    private static List<Entry> sorted(List<Entry> entries) {
        List<Entry> sorted = new ArrayList<>();
        BitSet visited = new BitSet();
        for (int index = 0; index < entries.size(); index++) {
            visit(entries, index, visited, sorted);
        }
        return sorted;
    }

    private static void visit(List<Entry> entries, int index, BitSet visited, List<Entry> sorted) {
        if (visited.get(index)) {
            return;
        }
        visited.set(index);
        Entry entry = entries.get(index);
        for (int other = visited.nextClearBit(0); other < entries.size(); other = visited.nextClearBit(other + 1)) {
            if (entry.needs(entries.get(other)) && !entries.get(other).needs(entry)) {
                visit(entries, other, visited, sorted);
            }
        }
        sorted.add(entry);
    }

    private void cutIntoBatches(List<Entry> entries, List<Group> groups) {
        int current = -1;
        for (Entry entry : entries) {
            if (entry.group() != current
                    || batches.getLast().size() == groups.get(current).width()) {
                batches.add(new ArrayList<>());
                current = entry.group();
            }
            batches.getLast().add(entry.turn());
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
                    reverse(first, next);
                }
            }
        }
        return isLinked;
    }

    private void reverse(Turn first, Turn next) {
        boolean mayOverlap = first.node().equals(next.node())
                || first.kind() == Turn.Kind.RECOVERY
                || next.kind() == Turn.Kind.RECOVERY;
        if (!graph.prefer(first.first(), next.last()) && !mayOverlap) {
            overlaps.add(new Overlap(first, next));
        }
    }
}
