package io.skep.plans.core.plan.graph;

import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.resource.Address;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The mutable graph of a plan's steps. Not thread-safe. */
public final class DefaultStepGraph implements StepGraph {
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Integer> indexById = new HashMap<>();
    private final List<SortedSet<Integer>> predecessors = new ArrayList<>();
    private final Map<Address, List<Node>> byAddress = new HashMap<>();
    private final List<Conflict> conflicts = new ArrayList<>();

    /** Adds a step without predecessors. */
    Node add(Node node) {
        if (indexById.putIfAbsent(node.id(), nodes.size()) != null) {
            throw new IllegalStateException("duplicate step ID " + node.id());
        }
        nodes.add(node);
        predecessors.add(new TreeSet<>());
        byAddress.computeIfAbsent(node.step().address(), _ -> new ArrayList<>()).add(node);
        return node;
    }

    /**
     * Adds an edge like {@link #require}, but defers cycle detection to {@link #topologicalOrder}, which checks all edges at once.
     */
    void addEdgeUnchecked(Node later, Node earlier) {
        predecessors.get(indexOf(later)).add(indexOf(earlier));
    }

    @Override
    public List<Node> steps() {
        return Collections.unmodifiableList(nodes);
    }

    @Override
    public List<Node> steps(Address address) {
        return Collections.unmodifiableList(byAddress.getOrDefault(address, List.of()));
    }

    @Override
    public void require(Node later, Node earlier) {
        if (!prefer(later, earlier)) {
            conflicts.add(new Conflict(later, earlier));
        }
    }

    /** A required edge that could not be added, because {@code earlier} already waits for {@code later}. */
    record Conflict(Node later, Node earlier) {}

    List<Conflict> conflicts() {
        return Collections.unmodifiableList(conflicts);
    }

    @Override
    public boolean prefer(Node later, Node earlier) {
        if (indexOf(later) == indexOf(earlier) || comesAfter(/* later= */ earlier, /* earlier= */ later)) {
            return false;
        }
        addEdgeUnchecked(later, earlier);
        return true;
    }

    @Override
    public void preferAll(Collection<Node> later, Node earlier) {
        // Adding successors does not change a step's predecessors, so they are computed only once.
        BitSet ancestors = ancestorsOf(List.of(earlier), /* goal= */ -1);
        for (Node node : later) {
            int index = indexOf(node);
            if (index != indexOf(earlier) && !ancestors.get(index)) {
                predecessors.get(index).add(indexOf(earlier));
            }
        }
    }

    @Override
    public List<Node> predecessors(Node later) {
        return predecessors.get(indexOf(later)).stream().map(nodes::get).toList();
    }

    @Override
    public boolean comesAfter(Node later, Node earlier) {
        int goal = indexOf(earlier);
        return ancestorsOf(List.of(later), goal).get(goal);
    }

    @Override
    public Predicate<Node> awaitedBy(Collection<Node> later) {
        BitSet ancestors = ancestorsOf(later, /* goal= */ -1);
        return node -> ancestors.get(indexOf(node));
    }

    /**
     * Returns the indexes of the transitive predecessors of some steps.
     *
     * @param goal the index at which to stop early with a partial result, or -1 to find all predecessors
     */
    private BitSet ancestorsOf(Collection<Node> steps, int goal) {
        BitSet visited = new BitSet();
        Deque<Integer> queue = new ArrayDeque<>();
        steps.forEach(step -> queue.addAll(predecessors.get(indexOf(step))));
        while (!queue.isEmpty()) {
            int next = queue.remove();
            if (!visited.get(next)) {
                visited.set(next);
                if (next == goal) {
                    return visited;
                }
                queue.addAll(predecessors.get(next));
            }
        }
        return visited;
    }

    /** Returns the IDs of a step's direct predecessors. */
    SortedSet<String> predecessorIds(Node node) {
        TreeSet<String> ids = new TreeSet<>();
        predecessors
                .get(indexOf(node))
                .forEach(index -> ids.add(nodes.get(index).id()));
        return ids;
    }

    /**
     * Returns the steps in topological order, with ties broken by insertion order. Omits the steps that a cycle blocks.
     */
    List<Node> topologicalOrder() {
        int[] remainingPredecessors = new int[nodes.size()];
        List<List<Integer>> successors = new ArrayList<>();
        nodes.forEach(_ -> successors.add(new ArrayList<>()));
        PriorityQueue<Integer> ready = new PriorityQueue<>();
        for (int index = 0; index < remainingPredecessors.length; index++) {
            remainingPredecessors[index] = predecessors.get(index).size();
            for (int earlier : predecessors.get(index)) {
                successors.get(earlier).add(index);
            }
            if (remainingPredecessors[index] == 0) {
                ready.add(index);
            }
        }
        List<Node> ordered = new ArrayList<>(nodes.size());
        while (!ready.isEmpty()) {
            int next = ready.remove();
            ordered.add(nodes.get(next));
            for (int index : successors.get(next)) {
                if (--remainingPredecessors[index] == 0) {
                    ready.add(index);
                }
            }
        }
        return ordered;
    }

    private int indexOf(Node node) {
        Integer index = indexById.get(node.id());
        if (index == null) {
            throw new IllegalArgumentException(node.id() + " is not in this graph");
        }
        return index;
    }
}
