package io.skep.plans.resource;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;

/** Follows a relation between resources, such as their dependencies, to its end. */
public final class Traversal {

    private Traversal() {}

    /** Returns the first resources and all that {@code next} leads to from them, each once and the nearest first. */
    public static Set<Address> from(Collection<Address> first, Function<Address, Collection<Address>> next) {
        Set<Address> found = new LinkedHashSet<>();
        Deque<Address> queue = new ArrayDeque<>(first);
        while (!queue.isEmpty()) {
            Address address = queue.remove();
            if (found.add(address)) {
                queue.addAll(next.apply(address));
            }
        }
        return found;
    }
}
