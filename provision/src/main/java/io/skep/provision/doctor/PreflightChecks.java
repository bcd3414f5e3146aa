package io.skep.provision.doctor;

import io.skep.plans.resource.Address;
import io.skep.provision.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Evaluates the inspected hosts before a plan is applied. Only problems that are certain to break this plan are errors;
 * the rest are warnings. Problems that apply fixes by itself are not reported. Has no side effects.
 */
record PreflightChecks(
        HostRequirements requirements, AffectedHosts hosts, SortedMap<Address, CheckedHost> checkedHosts) {

    /** Returns the findings for each host that gets an engine or joins the swarm. */
    List<Problem> checkEachHost() {
        List<Problem> findings = new ArrayList<>();
        for (Address host : hosts.hostsToCheck()) {
            CheckedHost checked = checkedHosts.get(host);
            if (checked != null) {
                findings.addAll(checkHost(host, checked));
            }
        }
        return findings;
    }

    private List<Problem> checkHost(Address host, CheckedHost checked) {
        List<Problem> findings = new ArrayList<>(checked.installProblems());
        requirements.checks().of(checked.name(), checked.inspection()).stream()
                .filter(finding -> isRelevant(host, checked.inspection(), finding))
                // Clock skew is only a warning here, because this machine's clock may be the wrong one.
                .map(finding -> finding.check().equals("clock") ? finding.downgraded() : finding)
                .forEach(findings::add);
        return findings;
    }

    private boolean isRelevant(Address host, HostInspection inspection, Problem finding) {
        return switch (finding.check()) {
            // Apply unlocks the node, or makes it leave and rejoin.
            case "swarm" -> false;
            case "pools" -> hosts.joining().contains(host);
            case "kernel" ->
                hosts.joining().contains(host)
                        && (!inspection.missingModules().equals(List.of("ip_vs")) || requirements.mayNeedIpVs());
            // Installing the engine also installs the missing AppArmor package.
            case "apparmor" -> !hosts.installing().contains(host);
            case DiskChecks.STORAGE -> usesOverlayDriver(host);
            default -> true;
        };
    }

    /** Returns whether the host's engine uses an overlay storage driver, which is the default. */
    private boolean usesOverlayDriver(Address host) {
        return requirements
                .engine(host)
                .storageDriver()
                .known()
                .filter(driver -> !driver.startsWith("overlay"))
                .isEmpty();
    }

    /** Returns the findings from comparing the hosts that will form one swarm. */
    List<Problem> checkAcrossHosts() {
        return findReferenceHost().map(this::checkClocks).orElse(List.of());
    }

    private List<Problem> checkClocks(Address reference) {
        List<Problem> findings = new ArrayList<>();
        CheckedHost referenceHost = checkedHosts.get(reference);
        for (Address host : hosts.joining()) {
            CheckedHost checked = checkedHosts.get(host);
            if (checked != null && referenceHost != null && !host.equals(reference)) {
                HostChecks.compareClocks(
                                checked.name(), checked.inspection(), referenceHost.name(), referenceHost.inspection())
                        .ifPresent(findings::add);
            }
        }
        return findings;
    }

    /** Returns the manager whose clock is the reference, preferring an existing member to a joining host. */
    private Optional<Address> findReferenceHost() {
        return checkedHosts.entrySet().stream()
                .map(Map.Entry::getKey)
                .filter(host -> requirements.isManager(host)
                        && (hosts.members().contains(host) || hosts.joining().contains(host)))
                .min((first, second) -> Boolean.compare(
                        !hosts.members().contains(first), !hosts.members().contains(second)));
    }
}
