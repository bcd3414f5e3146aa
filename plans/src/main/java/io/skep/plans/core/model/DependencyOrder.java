package io.skep.plans.core.model;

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
 * @param circle the first cycle found, such as {@code a, b, a}; the order ignores the cycle's last edge
 */
public record DependencyOrder(List<Address> order, Optional<List<Address>> circle) {

    private record Frame(Address address, Iterator<Address> left) {}

    /** Sorts resources by their dependencies. Iterative, so a long chain cannot overflow the stack. */
    public static DependencyOrder order(SortedMap<Address, SortedSet<Address>> needs) {
        Map<Address, SortedSet<Address>> unvisited = new HashMap<>(needs);
        Set<Address> underWay = new HashSet<>();
        List<Address> order = new ArrayList<>(needs.size());
        Optional<List<Address>> circle = Optional.empty();
        Deque<Frame> path = new ArrayDeque<>();
        for (Address start : needs.keySet()) {
            enter(start, unvisited, underWay, path);
            while (!path.isEmpty()) {
                Frame top = path.getLast();
                if (!top.left.hasNext()) {
                    underWay.remove(top.address);
                    order.add(top.address);
                    path.removeLast();
                    continue;
                }
                Address next = top.left.next();
                if (underWay.contains(next) && circle.isEmpty()) {
                    circle = Optional.of(closing(path, next));
                }
                enter(next, unvisited, underWay, path);
            }
        }
        return new DependencyOrder(order, circle);
    }

    private static void enter(
            Address address, Map<Address, SortedSet<Address>> unvisited, Set<Address> underWay, Deque<Frame> path) {
        SortedSet<Address> left = unvisited.remove(address);
        if (left != null) {
            underWay.add(address);
            path.addLast(new Frame(address, left.iterator()));
        }
    }

    private static List<Address> closing(Deque<Frame> path, Address end) {
        List<Address> circle = new ArrayList<>(path.stream()
                .map(Frame::address)
                .dropWhile(each -> !each.equals(end))
                .toList());
        circle.add(end);
        return circle;
    }
}
