package io.skep.provision.doctor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.provision.engine.EngineType;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which hosts a plan is about to install engines on or to take into the swarm. Only those that are there already: a host that is made in the same plan
 * cannot be looked over before it. Those that did not answer a moment ago are not asked again; their steps say so.
 *
 * @param installing get an engine, or another version of theirs
 * @param fresh those of them that have no engine at all, so that packages are fetched
 * @param joining become nodes
 * @param members are nodes and stay nodes
 */
record AffectedHosts(
        SortedSet<Address> installing,
        SortedSet<Address> fresh,
        SortedSet<Address> joining,
        SortedSet<Address> members) {

    static AffectedHosts of(Plan plan, ReadContext window) {
        TreeMap<Address, Change> changes = new TreeMap<>();
        plan.changes().forEach(change -> changes.put(change.address(), change));
        AffectedHosts hosts = new AffectedHosts(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        plan.wanted().keySet().stream()
                .filter(address -> address.kind().equals("host") && answers(address, changes, window))
                .forEach(host -> hosts.sort(host, changes, window));
        return hosts;
    }

    private static boolean answers(Address host, TreeMap<Address, Change> changes, ReadContext window) {
        return window.seen(host) instanceof Observed.Present
                && !(changes.get(host) instanceof Change.Replace)
                && !(window.seen(host.as("engine")) instanceof Observed.Unreachable);
    }

    private void sort(Address host, TreeMap<Address, Change> changes, ReadContext window) {
        Address engine = host.as("engine");
        boolean absent = window.seen(engine) instanceof Observed.Absent;
        if (fetches(changes.get(engine), absent)) {
            installing.add(host);
            if (absent) {
                fresh.add(host);
            }
        }
        Change node = changes.get(host.as("node"));
        if (node instanceof Change.Create || node instanceof Change.Replace) {
            joining.add(host);
        } else if ((node instanceof Change.NoOp || node instanceof Change.Update)
                && window.seen(host.as("node")) instanceof Observed.Present) {
            members.add(host);
        }
    }

    private static boolean fetches(@Nullable Change engine, boolean absent) {
        boolean upgraded = engine instanceof Change.Update update && EngineType.installs(update);
        return upgraded || ((engine instanceof Change.Create || engine instanceof Change.Replace) && absent);
    }

    /** All that something may be said of. */
    SortedSet<Address> subjects() {
        TreeSet<Address> subjects = new TreeSet<>(installing);
        subjects.addAll(joining);
        return subjects;
    }

    /** Those to be looked at for the sake of a host that joins: the swarm it comes into, or of a large one its managers and some more. */
    SortedSet<Address> company(HostRequirements demands) {
        return members.stream()
                .sorted(Comparator.comparing(host -> !demands.manager(host)))
                .limit(joining.isEmpty() ? 0 : JoinProbe.MOST)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
