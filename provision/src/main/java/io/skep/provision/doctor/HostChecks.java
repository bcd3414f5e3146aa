package io.skep.provision.doctor;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.network.HostLinks;
import io.skep.provision.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Evaluates host inspections and returns findings. Performs no I/O.
 *
 * @param configuredRanges the address pools and subnets configured for overlay networks
 */
public record HostChecks(List<String> configuredRanges) {

    private static final Duration ERROR_SKEW = Duration.ofMinutes(30);
    private static final Duration WARNING_SKEW = Duration.ofSeconds(5);
    private static final String CLOCK_REMEDY = "Swarm certificates would appear expired or not yet valid. Set the clock"
            + " and keep it synchronized with NTP (`timedatectl set-ntp true`)";

    /**
     * Creates the checks for a topology.
     *
     * @param pools the swarm's address pools, if any are configured
     * @param subnets the configured subnets of its networks; other networks are allocated from the pools
     */
    public static HostChecks of(List<String> pools, List<String> subnets) {
        List<String> configuredRanges = new ArrayList<>(pools);
        configuredRanges.addAll(subnets);
        return new HostChecks(List.copyOf(configuredRanges));
    }

    /** Returns the problems that prevent a host from running in a swarm. */
    public List<Problem> errors(String host, HostInspection inspection) {
        List<Problem> findings = new ArrayList<>(DiskChecks.errors(host, inspection));
        if (inspection.clockSkew().abs().compareTo(ERROR_SKEW) > 0) {
            findings.add(skewFinding(/* fatal= */ true, host, inspection));
        }
        findOverlap(inspection, configuredRanges).ifPresent(message -> findings.add(poolFinding(host, message)));
        return findings;
    }

    /** Returns all errors and warnings for one host. */
    public List<Problem> of(String host, HostInspection inspection) {
        List<Problem> findings = new ArrayList<>(errors(host, inspection));
        findings.addAll(DiskChecks.warnings(host, inspection));
        if (inspection.clockSkew().abs().compareTo(WARNING_SKEW) > 0
                && inspection.clockSkew().abs().compareTo(ERROR_SKEW) <= 0) {
            findings.add(skewFinding(/* fatal= */ false, host, inspection));
        }
        if (inspection.swarmState().equals("error")
                || inspection.swarmState().equals("locked")
                || !inspection.swarmError().isBlank()) {
            findings.add(Problem.error(
                    "swarm",
                    host,
                    "the engine reports this swarm status: "
                            + (inspection.swarmState() + " " + inspection.swarmError()).strip(),
                    inspection.swarmState().equals("locked")
                            ? "Run `docker swarm unlock` on the host"
                            : "Find the cause with `journalctl -u docker` on the host"));
        }
        if (!inspection.missingModules().isEmpty()) {
            findings.add(Problem.warning(
                    "kernel",
                    host,
                    "the kernel (" + inspection.kernel() + ") is missing "
                            + String.join(", ", inspection.missingModules()),
                    "Overlay networks require vxlan. Virtual IPs and the routing mesh require ip_vs. Install the"
                            + " modules for this kernel, or use endpoint_mode = \"dnsrr\" and mode = \"host\""));
        }
        if (inspection.appArmorUnused()) {
            findings.add(
                    Problem.warning(
                            "apparmor",
                            host,
                            "the kernel has AppArmor, but containers run without its profile",
                            "Install the package that has apparmor_parser (`apt-get install apparmor`), and restart the engine"));
        }
        if (!inspection.unresolvedRegistries().isEmpty()) {
            findings.add(Problem.warning(
                    "dns",
                    host,
                    "the host cannot resolve " + String.join(", ", inspection.unresolvedRegistries()),
                    "Fix /etc/resolv.conf, or preload the images or use a registry that the host can resolve"));
        }
        return findings;
    }

    /** Returns the findings that come from comparing hosts with each other. */
    public List<Problem> compareHosts(SortedMap<String, HostInspection> inspections) {
        List<Problem> findings = new ArrayList<>();
        TreeSet<String> engineVersions = new TreeSet<>();
        for (Map.Entry<String, HostInspection> entry : inspections.entrySet()) {
            if (!entry.getValue().engineVersion().isEmpty()) {
                engineVersions.add(entry.getValue().engineVersion());
            }
        }
        if (engineVersions.size() > 1) {
            findings.add(Problem.warning(
                    "engine",
                    /* host= */ "",
                    "the engines run different versions: " + String.join(", ", engineVersions),
                    "Set the same version in all engine blocks and run `skep apply`"));
        }
        return findings;
    }

    /** Returns an error if the clocks of two hosts that will share a swarm differ too much. */
    static Optional<Problem> compareClocks(
            String host, HostInspection inspection, String otherHost, HostInspection otherInspection) {
        Duration difference = inspection.clockSkew().minus(otherInspection.clockSkew());
        return difference.abs().compareTo(ERROR_SKEW) > 0
                ? Optional.of(Problem.error(
                        "clock",
                        host,
                        "the clock is " + difference.abs().toSeconds() + " s "
                                + (difference.isNegative() ? "behind" : "ahead of") + " the clock of " + otherHost,
                        CLOCK_REMEDY))
                : Optional.empty();
    }

    private static Problem skewFinding(boolean fatal, String host, HostInspection inspection) {
        long seconds = inspection.clockSkew().abs().toSeconds();
        return Problem.of(
                fatal,
                "clock",
                host,
                "the clock is " + seconds + " s " + (inspection.clockSkew().isNegative() ? "behind" : "ahead of")
                        + " this machine's",
                CLOCK_REMEDY);
    }

    private static Problem poolFinding(String host, String message) {
        return Problem.error(
                "pools",
                host,
                message,
                "Nodes would lose access to that network. Choose another subnet or, before the swarm is initialized, another default_addr_pool");
    }

    private static Optional<String> findOverlap(HostInspection inspection, List<String> pools) {
        for (String pool : pools) {
            for (String route : inspection.routes()) {
                Optional<Cidr> network = Cidr.parse(route).filter(HostLinks::isNetwork);
                if (network.isPresent()
                        && Cidr.parse(pool).filter(network.get()::overlaps).isPresent()) {
                    return Optional.of("the route to " + route + " overlaps " + pool + ", which overlay networks use");
                }
            }
        }
        return Optional.empty();
    }
}
