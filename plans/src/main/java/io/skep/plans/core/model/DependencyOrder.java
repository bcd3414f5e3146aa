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
 * Resources in an order in which each comes after everything it needs. What is needed but not among them does not count.
 *
 * @param order every resource once; the same for the same needs
 * @param circle the first circle found, {@code a, b, a}; the order breaks it at its last need
 */
public record DependencyOrder(List<Address> order, Optional<List<Address>> circle) {

    private record Frame(Address address, Iterator<Address> left) {}

    /** Orders resources by their needs. Needs no deep stack for a long chain. */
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
