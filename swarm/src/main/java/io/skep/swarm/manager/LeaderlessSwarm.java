package io.skep.swarm.manager;

import io.skep.plans.resource.Address;
import io.skep.swarm.document.ObjectNames;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A swarm whose managers report that they have no leader.
 *
 * @param answering the hosts that respond and consider themselves managers
 * @param others the other hosts that are managers in the state, each with the reason it is unavailable
 */
public record LeaderlessSwarm(SortedSet<Address> answering, SortedMap<Address, String> others) {
    public LeaderlessSwarm {
        answering = Collections.unmodifiableSortedSet(new TreeSet<>(answering));
        others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
    }

    /** Returns the number of managers in the state. */
    public int managers() {
        return answering.size() + others.size();
    }

    /** Returns the number of managers needed for a quorum. */
    public int majority() {
        return managers() / 2 + 1;
    }

    /** Returns whether too few managers respond for a quorum, so that waiting will not produce a leader. */
    public boolean lost() {
        return answering.size() < majority();
    }

    /** Describes the problem and what to do next, starting in lowercase and without a final period. */
    public String words() {
        String there = names(answering);
        if (!lost()) {
            return "the swarm currently has no leader, although " + answering.size() + " of its " + managers() + " managers respond (" + there + "). An election may be in progress, so try again. If the problem" + " persists, check that the managers can reach each other on port 2377";
        }
        return "the swarm has lost quorum: only " + answering.size() + " of its " + managers() + " managers" + (answering.size() == 1 ? " responds (" : " respond (") + there + "), but " + majority() + " are needed to change anything (" + String.join("; ", List.copyOf(others.values())) + "). Bring another manager back online. If they are permanently lost, run: skep swarm recover";
    }

    private static String names(SortedSet<Address> hosts) {
        return hosts.stream().map(ObjectNames::shown).collect(Collectors.joining(", "));
    }
}
