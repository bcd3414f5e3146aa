package io.skep.provision.doctor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.apply.Preflight;
import io.skep.plans.core.apply.PreflightContext;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.resource.Address;
import io.skep.provision.engine.preflight.EnginePreflight;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Runs the doctor's checks on the hosts where a plan installs an engine or that it joins to the swarm, and rejects a
 * plan that is certain to fail there. This takes a few seconds, about twenty if a port is blocked, and less than two
 * minutes if a host does not respond. {@link EnginePreflight} then checks the engine changes, which includes
 * downloading the packages of an upgrade.
 *
 * @param now this machine's clock
 * @param listener is notified of the hosts that are being checked
 * @param told receives progress and findings
 */
public record HostPreflight(Supplier<Instant> now, EventListener listener, Told told) implements Preflight {

    private static final int NAMED = 5;

    /** Displays the progress and results of the checks to the user. */
    public interface Told {

        /** Reports a line of progress. */
        void line(String text);

        /** Reports all findings, with errors last. Not called if there are none. */
        void findings(List<Finding> findings);
    }

    @Override
    public void over(Plan plan, PreflightContext context) throws InterruptedException {
        AffectedHosts hosts = AffectedHosts.of(plan, context);
        EnginePreflight engines = new EnginePreflight(plan, context);
        Instant start = now.get();
        SortedSet<Address> looked = new TreeSet<>(hosts.subjects());
        looked.addAll(hosts.company(new HostRequirements(plan.wanted())));
        SortedSet<Address> contacted = new TreeSet<>(looked);
        contacted.addAll(engines.hosts());
        contacted.forEach(host -> listener.on(new Event.LookStarted(host)));
        try {
            List<Finding> findings =
                    new ArrayList<>(hosts.subjects().isEmpty() ? List.of() : findings(plan, context, hosts, looked));
            // Skip the downloads if the plan will be rejected anyway.
            boolean checksEngines = findings.stream().noneMatch(Finding::fatal);
            if (checksEngines) {
                engines.problems().forEach(problem -> findings.add(Finding.of(problem)));
            }
            judge(findings, checksEngines ? engines.hosts() : new TreeSet<>());
        } finally {
            Duration took = Duration.between(start, now.get());
            contacted.forEach(host -> listener.on(new Event.LookEnded(host, took)));
        }
    }

    private List<Finding> findings(Plan plan, ReadContext window, AffectedHosts hosts, SortedSet<Address> looked)
            throws InterruptedException {
        told.line("Running preflight checks on " + named(hosts.subjects()));
        HostRequirements demands = new HostRequirements(plan.wanted());
        SortedMap<Address, CheckedHost> all = CheckedHost.all(window, looked, hosts.fresh(), demands, now);
        PreflightChecks rules = new PreflightChecks(demands, hosts, all);
        List<Finding> findings = new ArrayList<>(rules.ofEach());
        findings.addAll(rules.ofAll());
        JoinProbe probe = JoinProbe.of(demands, window, hosts, all);
        if (probe.needed()) {
            told.line(probe.announced());
            findings.addAll(probe.findings());
        }
        return findings;
    }

    /**
     * Reports the findings and throws {@link PreflightFailure} if any is fatal.
     *
     * @param prepared the hosts on which the engine checks may have prepared an installation
     */
    private void judge(List<Finding> findings, SortedSet<Address> prepared) {
        List<Finding> grave = findings.stream().filter(Finding::fatal).toList();
        List<Finding> sorted =
                new ArrayList<>(findings.stream().filter(each -> !each.fatal()).toList());
        sorted.addAll(grave);
        if (!sorted.isEmpty()) {
            told.findings(sorted);
        }
        if (!grave.isEmpty()) {
            throw new PreflightFailure("Preflight checks failed with " + (grave.size() == 1 ? "the error" : "the " + grave.size() + " errors") + " above. " + effects(prepared) + " Fix the hosts and run `skep apply` again. Run `skep doctor` to check all hosts." + " To continue anyway, add -skip-preflight.");
        }
    }

    private static String effects(SortedSet<Address> prepared) {
        return prepared.isEmpty()
                ? "Nothing was changed."
                : "No step of the plan was run, but the checks may have added a package repository, refreshed package lists and left downloads on "
                        + named(prepared) + ".";
    }

    private static String named(SortedSet<Address> hosts) {
        List<String> names = hosts.stream().map(Address::label).toList();
        return names.size() <= NAMED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMED)) + " and " + (names.size() - NAMED) + " more";
    }
}
