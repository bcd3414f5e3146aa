package io.skep.provision.doctor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.apply.Preflight;
import io.skep.plans.core.apply.PreflightContext;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.provision.engine.preflight.EnginePreflight;
import io.skep.provision.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Rejects a plan that is certain to fail on a host, before apply runs its first step. It runs the checks of {@code skep
 * doctor} on each host that gets an engine or joins the swarm. The checks take about a second, twenty seconds if a port is blocked, and
 * less than two minutes if a host does not respond. {@link EnginePreflight} then checks the engine changes, which
 * includes downloading the packages of an upgrade.
 *
 * @param now this machine's clock
 * @param listener is notified of the hosts that are being checked
 * @param reporter receives progress and findings
 */
public record HostPreflight(Supplier<Instant> now, EventListener listener, Reporter reporter) implements Preflight {

    private static final int MAX_LISTED_HOSTS = 5;

    /** Displays the progress and results of the checks to the user. */
    public interface Reporter {

        /** Reports a line of progress. */
        void progress(String text);

        /** Reports all findings, with errors last. Not called if there are none. */
        void report(List<Problem> findings);
    }

    @Override
    public void check(Plan plan, PreflightContext context) throws InterruptedException {
        AffectedHosts hosts = AffectedHosts.of(plan, context);
        EnginePreflight engines = new EnginePreflight(plan, context);
        Instant start = now.get();
        SortedSet<Address> inspectedHosts = new TreeSet<>(hosts.hostsToCheck());
        inspectedHosts.addAll(hosts.peers(new HostRequirements(plan.desired())));
        SortedSet<Address> contactedHosts = new TreeSet<>(inspectedHosts);
        contactedHosts.addAll(engines.hosts());
        contactedHosts.forEach(host -> listener.onEvent(new Event.RefreshStarted(host)));
        try {
            List<Problem> findings = new ArrayList<>(
                    hosts.hostsToCheck().isEmpty() ? List.of() : checkHosts(plan, context, hosts, inspectedHosts));
            // Skip the downloads if the plan will be rejected anyway.
            boolean checksEngines = findings.stream().noneMatch(Problem::isError);
            if (checksEngines) {
                findings.addAll(engines.findProblems());
            }
            reportAndEnforce(findings, checksEngines ? engines.hosts() : new TreeSet<>());
        } finally {
            Duration elapsed = Duration.between(start, now.get());
            contactedHosts.forEach(host -> listener.onEvent(new Event.RefreshFinished(host, elapsed)));
        }
    }

    private List<Problem> checkHosts(
            Plan plan, ReadContext context, AffectedHosts hosts, SortedSet<Address> inspectedHosts)
            throws InterruptedException {
        reporter.progress("Running preflight checks on " + formatHosts(hosts.hostsToCheck()));
        HostRequirements requirements = new HostRequirements(plan.desired());
        SortedMap<Address, CheckedHost> checkedHosts =
                CheckedHost.inspectAll(context, inspectedHosts, hosts.firstInstall(), requirements, now);
        PreflightChecks checks = new PreflightChecks(requirements, hosts, checkedHosts);
        List<Problem> findings = new ArrayList<>(checks.checkEachHost());
        findings.addAll(checks.checkAcrossHosts());
        JoinProbe probe = JoinProbe.of(requirements, context, hosts, checkedHosts);
        if (probe.isNeeded()) {
            reporter.progress(probe.progressMessage());
            findings.addAll(probe.run());
        }
        return findings.stream()
                .map(finding -> withAddress(finding, checkedHosts))
                .toList();
    }

    /**
     * Adds the host's resource address to a finding. The checks identify a host only by name, but
     * the address is needed to tell whether the host's block accepts the warning. If several hosts
     * share the name, returns the finding unchanged.
     */
    private static Problem withAddress(Problem finding, SortedMap<Address, CheckedHost> checkedHosts) {
        List<Address> named = checkedHosts.entrySet().stream()
                .filter(entry -> entry.getValue().name().equals(finding.host()))
                .map(Map.Entry::getKey)
                .toList();
        return named.size() == 1
                ? finding.withSubject(Problem.Subject.ofHost(finding.host(), named.getFirst()))
                : finding;
    }

    /**
     * Reports the findings and throws {@link PreflightFailure} if any is fatal.
     *
     * @param preparedHosts the hosts on which the engine checks may have prepared an installation
     */
    private void reportAndEnforce(List<Problem> findings, SortedSet<Address> preparedHosts) {
        List<Problem> errors = findings.stream().filter(Problem::isError).toList();
        List<Problem> sorted = new ArrayList<>(
                findings.stream().filter(finding -> !finding.isError()).toList());
        sorted.addAll(errors);
        if (!sorted.isEmpty()) {
            reporter.report(sorted);
        }
        if (!errors.isEmpty()) {
            throw new PreflightFailure(
                    "Preflight checks failed with "
                            + (errors.size() == 1 ? "the error" : "the " + errors.size() + " errors") + " above. "
                            + describeSideEffects(preparedHosts),
                    NextStep.manual(
                            "Fix the hosts. `skep doctor` checks all of them. To continue anyway, add -skip-preflight."));
        }
    }

    private static String describeSideEffects(SortedSet<Address> preparedHosts) {
        return preparedHosts.isEmpty()
                ? "Nothing was changed."
                : "No step of the plan was run, but the checks may have added a package repository, refreshed package lists and left downloads on "
                        + formatHosts(preparedHosts) + ".";
    }

    private static String formatHosts(SortedSet<Address> hosts) {
        return Wording.list(hosts.stream().map(Address::label).toList(), MAX_LISTED_HOSTS);
    }
}
