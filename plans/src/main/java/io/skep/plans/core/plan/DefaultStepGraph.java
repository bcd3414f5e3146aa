package io.skep.plans.core.plan;

import io.skep.plans.core.model.StepGraph;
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

/** The mutable graph of a plan's steps. Not thread-safe. */
final class DefaultStepGraph implements StepGraph {
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Integer> places = new HashMap<>();
    private final List<SortedSet<Integer>> earlier = new ArrayList<>();
    private final Map<Address, List<Node>> byAddress = new HashMap<>();

    /** Adds a step without predecessors. */
    Node add(Node node) {
        if (places.putIfAbsent(node.id(), nodes.size()) != null) {
            throw new IllegalStateException("duplicate step ID " + node.id());
        }
        nodes.add(node);
        earlier.add(new TreeSet<>());
        byAddress.computeIfAbsent(node.step().address(), _ -> new ArrayList<>()).add(node);
        return node;
    }

    /**
     * Adds an edge like {@link #after}, but defers cycle detection to {@link #ordered}, which checks all edges at once.
     */
    void link(Node later, Node first) {
        earlier.get(place(later)).add(place(first));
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
    public void after(Node later, Node first) {
        boolean circle = comesAfter(/* later= */ first, /* earlier= */ later);
        if (circle || later.equals(first)) {
            throw new IllegalStateException("ordering " + later.id() + " after " + first.id() + " would create a cycle");
        }
        link(later, first);
    }

    @Override
    public void allAfter(Collection<Node> later, Node first) {
        // Adding successors does not change a step's predecessors, so they are computed only once.
        BitSet before = before(place(first), /* goal= */ -1);
        for (Node each : later) {
            int place = place(each);
            if (place != place(first) && !before.get(place)) {
                earlier.get(place).add(place(first));
            }
        }
    }

    @Override
    public boolean comesAfter(Node later, Node first) {
        int goal = place(first);
        return before(place(later), goal).get(goal);
    }

    /**
     * Returns the transitive predecessors of a step. Stops early, with a partial result, once it finds {@code goal}.
     */
    private BitSet before(int place, int goal) {
        BitSet met = new BitSet();
        Deque<Integer> open = new ArrayDeque<>(earlier.get(place));
        while (!open.isEmpty()) {
            int next = open.remove();
            if (!met.get(next)) {
                met.set(next);
                if (next == goal) {
                    return met;
                }
                open.addAll(earlier.get(next));
            }
        }
        return met;
    }

    /** Returns the IDs of a step's direct predecessors. */
    SortedSet<String> before(Node node) {
        TreeSet<String> ids = new TreeSet<>();
        earlier.get(place(node)).forEach(each -> ids.add(nodes.get(each).id()));
        return ids;
    }

    /**
     * Returns the steps in topological order, with ties broken by insertion order. Omits the steps that a cycle blocks.
     */
    List<Node> ordered() {
        int[] waits = new int[nodes.size()];
        List<List<Integer>> laterOnes = new ArrayList<>();
        nodes.forEach(_ -> laterOnes.add(new ArrayList<>()));
        PriorityQueue<Integer> ready = new PriorityQueue<>();
        for (int each = 0; each < waits.length; each++) {
            waits[each] = earlier.get(each).size();
            for (int first : earlier.get(each)) {
                laterOnes.get(first).add(each);
            }
            if (waits[each] == 0) {
                ready.add(each);
            }
        }
        List<Node> ordered = new ArrayList<>(nodes.size());
        while (!ready.isEmpty()) {
            int next = ready.remove();
            ordered.add(nodes.get(next));
            for (int each : laterOnes.get(next)) {
                if (--waits[each] == 0) {
                    ready.add(each);
                }
            }
        }
        return ordered;
    }

    private int place(Node node) {
        Integer place = places.get(node.id());
        if (place == null) {
            throw new IllegalArgumentException(node.id() + " is not in this graph");
        }
        return place;
    }
}
