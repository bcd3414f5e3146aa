package io.skep.plans.core.model.order;

import io.skep.plans.resource.Address;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A topological order of resources: each comes after all its dependencies. Dependencies outside the given set are
 * ignored.
 *
 * @param order every resource exactly once; deterministic for the same dependencies
 * @param cycle the first cycle found, such as {@code a, b, a}; the order ignores the cycle's last edge
 */
public record DependencyOrder(List<Address> order, Optional<List<Address>> cycle) {

    private record Frame(Address address, Iterator<Address> remaining) {}

    /** Sorts resources by their dependencies. Iterative, so a long chain cannot overflow the stack. */
    public static DependencyOrder of(SortedMap<Address, SortedSet<Address>> dependencies) {
        Map<Address, SortedSet<Address>> unvisited = new HashMap<>(dependencies);
        Set<Address> visiting = new HashSet<>();
        List<Address> order = new ArrayList<>(dependencies.size());
        Optional<List<Address>> cycle = Optional.empty();
        Deque<Frame> path = new ArrayDeque<>();
        for (Address start : dependencies.keySet()) {
            enter(start, unvisited, visiting, path);
            while (!path.isEmpty()) {
                Frame top = path.getLast();
                if (!top.remaining.hasNext()) {
                    visiting.remove(top.address);
                    order.add(top.address);
                    path.removeLast();
                    continue;
                }
                Address next = top.remaining.next();
                if (visiting.contains(next) && cycle.isEmpty()) {
                    cycle = Optional.of(cycleEndingAt(path, next));
                }
                enter(next, unvisited, visiting, path);
            }
        }
        return new DependencyOrder(order, cycle);
    }

    private static void enter(
            Address address, Map<Address, SortedSet<Address>> unvisited, Set<Address> visiting, Deque<Frame> path) {
        SortedSet<Address> remaining = unvisited.remove(address);
        if (remaining != null) {
            visiting.add(address);
            path.addLast(new Frame(address, remaining.iterator()));
        }
    }

    private static List<Address> cycleEndingAt(Deque<Frame> path, Address end) {
        List<Address> cycle = new ArrayList<>(path.stream()
                .map(Frame::address)
                .dropWhile(address -> !address.equals(end))
                .toList());
        cycle.add(end);
        return cycle;
    }
}
