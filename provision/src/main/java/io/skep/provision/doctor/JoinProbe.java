package io.skep.provision.doctor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.provision.facts.TopologyFacts;
import io.skep.provision.problem.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tests the swarm ports between the hosts that are about to join and the other nodes. A host is skipped if the address
 * at which the others will reach it is uncertain: the address is unknown, is given as an interface name, or is behind
 * NAT.
 *
 * @param endpoints the joining hosts and the existing swarm members to probe
 * @param joining the names of the joining hosts
 * @param totalHosts the total number of joining hosts and members, of which {@code endpoints} may be a subset
 */
record JoinProbe(List<ProbeEndpoint> endpoints, Set<String> joining, List<SwarmPort> ports, int totalHosts) {

    /**
     * The maximum number of hosts to probe. Every host probes every other, so more would be slow and add little
     * information.
     */
    static final int MAX_HOSTS = 32;

    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(?:\\.\\d{1,3}){3}");

    static JoinProbe of(
            HostRequirements requirements,
            ReadContext context,
            AffectedHosts hosts,
            SortedMap<Address, CheckedHost> checkedHosts) {
        List<ProbeEndpoint> endpoints = new ArrayList<>();
        Set<String> joining = new HashSet<>();
        checkedHosts.forEach((host, checked) -> {
            boolean joins = hosts.joining().contains(host);
            if (joins || hosts.members().contains(host)) {
                endpointFor(requirements, context, host, checked, joins).ifPresent(endpoints::add);
            }
            if (joins) {
                joining.add(checked.name());
            }
        });
        // Only the first MAX_HOSTS are probed, so put managers first, and joining hosts before
        // members.
        endpoints.sort(Comparator.comparing((ProbeEndpoint endpoint) -> !endpoint.manager())
                .thenComparing(endpoint -> !joining.contains(endpoint.name())));
        return new JoinProbe(
                endpoints.subList(0, Math.min(MAX_HOSTS, endpoints.size())),
                joining,
                requirements.probeablePorts(),
                hosts.joining().size() + hosts.members().size());
    }

    /** Returns how the other hosts reach this one, or empty if that address is uncertain. */
    private static Optional<ProbeEndpoint> endpointFor(
            HostRequirements requirements, ReadContext context, Address host, CheckedHost checked, boolean joins) {
        ProbeEndpoint defaultEndpoint = ProbeEndpoint.of(
                checked.name(),
                checked.connection(),
                checked.inspection(),
                context.outputs(host),
                requirements.isManager(host));
        TopologyFacts.SwarmNode node = requirements.node(host);
        boolean hasAdvertiseAddress = joins && !(node.rawAdvertiseAddr() instanceof Value.Nothing);
        // Ignore the current advertise address of a rejoining node: it may be rejoining because that address is wrong.
        String defaultAddress =
                joins ? ProbeEndpoint.internalAddress(context.outputs(host)) : defaultEndpoint.address();
        String address = hasAdvertiseAddress ? node.advertiseAddr().known().orElse("") : defaultAddress;
        // An address that is not on one of the host's interfaces means NAT.
        boolean isLocalAddress = defaultEndpoint.localAddresses().isEmpty()
                || defaultEndpoint.localAddresses().contains(address);
        return isLocalAddress && IPV4.matcher(address).matches()
                ? Optional.of(new ProbeEndpoint(
                        defaultEndpoint.name(),
                        defaultEndpoint.connection(),
                        address,
                        defaultEndpoint.localAddresses(),
                        defaultEndpoint.manager(),
                        hasFirewall(context, host)))
                : Optional.empty();
    }

    private static boolean hasFirewall(ReadContext context, Address host) {
        return Stream.of(Kinds.FIREWALL, Kinds.SWARM_FIREWALL)
                .anyMatch(kind -> context.observed(host.as(kind)) instanceof Observed.Present);
    }

    /** Returns whether there is a joining host and at least one other host to probe. */
    boolean isNeeded() {
        return endpoints.size() > 1 && endpoints.stream().anyMatch(endpoint -> joining.contains(endpoint.name()));
    }

    /** Returns the progress message that announces the probe. */
    String progressMessage() {
        String portList =
                String.join(", ", ports.stream().map(SwarmPort::toString).toList());
        return totalHosts > endpoints.size()
                ? "Testing ports between " + endpoints.size() + " of " + totalHosts
                        + " hosts (`skep doctor` tests all of them): " + portList
                : "Testing ports between " + endpoints.size() + " hosts: " + portList;
    }

    /** Runs the probe. A blocked port is an error. Inconclusive results are reported once for each target host. */
    List<Problem> run() throws InterruptedException {
        List<Problem> findings = new ArrayList<>();
        Set<String> reportedInconclusive = new HashSet<>();
        for (PortProbeResult result : PortProbe.probeAll(
                endpoints, ports, UUID.randomUUID().toString().substring(0, 8))) {
            boolean involvesJoiningHost = joining.contains(result.from()) || joining.contains(result.to());
            if (involvesJoiningHost
                    && (result.state() != PortProbeResult.PortState.UNKNOWN || reportedInconclusive.add(result.to()))) {
                result.finding().ifPresent(findings::add);
            }
        }
        return findings;
    }
}
