package io.skep.provision.doctor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.provision.engine.EngineType;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The hosts on which a plan installs an engine, and the hosts that it joins to the swarm. Hosts that the same plan
 * creates are excluded, because they cannot be checked in advance. Hosts that were unreachable during the refresh are
 * excluded too; their steps report the failure.
 *
 * @param installing the hosts that get an engine or a different engine version
 * @param firstInstall the subset of {@code installing} that has no engine yet and must download packages
 * @param joining the hosts that become swarm nodes
 * @param members the hosts that are swarm nodes and remain so
 */
record AffectedHosts(
        SortedSet<Address> installing,
        SortedSet<Address> firstInstall,
        SortedSet<Address> joining,
        SortedSet<Address> members) {

    static AffectedHosts of(Plan plan, ReadContext context) {
        TreeMap<Address, Change> changes = new TreeMap<>();
        plan.changes().forEach(change -> changes.put(change.address(), change));
        AffectedHosts hosts = new AffectedHosts(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        plan.desired().keySet().stream()
                .filter(address -> address.is(Kinds.HOST) && isReachable(address, changes, context))
                .forEach(host -> hosts.classify(host, changes, context));
        return hosts;
    }

    private static boolean isReachable(Address host, TreeMap<Address, Change> changes, ReadContext context) {
        return context.observed(host) instanceof Observed.Present
                && !(changes.get(host) instanceof Change.Replace)
                && !(context.observed(host.engine()) instanceof Observed.Unreachable);
    }

    private void classify(Address host, TreeMap<Address, Change> changes, ReadContext context) {
        Address engine = host.engine();
        boolean absent = context.observed(engine) instanceof Observed.Absent;
        if (installsEngine(changes.get(engine), absent)) {
            installing.add(host);
            if (absent) {
                firstInstall.add(host);
            }
        }
        Change node = changes.get(host.node());
        if (node instanceof Change.Create || node instanceof Change.Replace) {
            joining.add(host);
        } else if ((node instanceof Change.NoOp || node instanceof Change.Update)
                && context.observed(host.node()) instanceof Observed.Present) {
            members.add(host);
        }
    }

    private static boolean installsEngine(@Nullable Change engine, boolean absent) {
        boolean upgraded = engine instanceof Change.Update update && EngineType.installsSoftware(update);
        return upgraded || ((engine instanceof Change.Create || engine instanceof Change.Replace) && absent);
    }

    /** Returns the hosts that the preflight checks report on. */
    SortedSet<Address> hostsToCheck() {
        TreeSet<Address> result = new TreeSet<>(installing);
        result.addAll(joining);
        return result;
    }

    /**
     * Returns the existing swarm members to inspect for comparison with the joining hosts. For a large swarm the result
     * is a subset, with managers first.
     */
    SortedSet<Address> peers(HostRequirements requirements) {
        return members.stream()
                .sorted(Comparator.comparing(host -> !requirements.isManager(host)))
                .limit(joining.isEmpty() ? 0 : JoinProbe.MAX_HOSTS)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
