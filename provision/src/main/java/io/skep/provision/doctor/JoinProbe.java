package io.skep.provision.doctor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Tests the swarm ports between the hosts that are about to join and the other nodes. A host is skipped if the address
 * at which the others will reach it is uncertain: the address is unknown, is given as an interface name, or is behind
 * NAT.
 *
 * @param ends the joining hosts and the existing swarm members to probe
 * @param joining the names of the joining hosts
 * @param all the total number of joining hosts and members, of which {@code endpoints} may be a subset
 */
record JoinProbe(List<ProbeEndpoint> ends, Set<String> joining, List<SwarmPort> ports, int all) {

    /**
     * The maximum number of hosts to probe. Every host probes every other, so more would be slow and add little
     * information.
     */
    static final int MOST = 32;

    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(?:\\.\\d{1,3}){3}");

    static JoinProbe of(HostRequirements demands, ReadContext window, AffectedHosts hosts, SortedMap<Address, CheckedHost> looked) {
        List<ProbeEndpoint> ends = new ArrayList<>();
        Set<String> joining = new HashSet<>();
        looked.forEach((host, look) -> {
            boolean joins = hosts.joining().contains(host);
            if (joins || hosts.members().contains(host)) {
                end(demands, window, host, look, joins).ifPresent(ends::add);
            }
            if (joins) {
                joining.add(look.name());
            }
        });
        ends.sort(
                Comparator.comparing((ProbeEndpoint end) -> !end.manager()).thenComparing(end -> !joining.contains(end.name())));
        return new JoinProbe(
                ends.subList(0, Math.min(MOST, ends.size())),
                joining,
                demands.certainPorts(),
                hosts.joining().size() + hosts.members().size());
    }

    private static Optional<ProbeEndpoint> end(HostRequirements demands, ReadContext window, Address host, CheckedHost look, boolean joins) {
        ProbeEndpoint usual = ProbeEndpoint.of(look.name(), look.looking(), look.sight(), window.outputs(host), demands.manager(host));
        Entries node = demands.spec(host.as("node")).orElse(Entries.NONE);
        boolean told = joins && !(node.get("advertise_addr") instanceof Value.Nothing);
        // Ignore the current advertise address of a rejoining node: it may be rejoining because that address is wrong.
        String untold = joins ? ProbeEndpoint.reached(window.outputs(host)) : usual.address();
        String address = told ? Values.textOf(node, "advertise_addr").orElse("") : untold;
        boolean own = usual.own().isEmpty() || usual.own().contains(address);
        return own && IPV4.matcher(address).matches()
                ? Optional.of(new ProbeEndpoint(usual.name(), usual.looking(), address, usual.own(), usual.manager()))
                : Optional.empty();
    }

    /** Returns whether there is a joining host and at least one other host to probe. */
    boolean needed() {
        return ends.size() > 1 && ends.stream().anyMatch(end -> joining.contains(end.name()));
    }

    /** Returns the progress message that announces the probe. */
    String announced() {
        String tried = String.join(", ", ports.stream().map(SwarmPort::toString).toList());
        return all > ends.size()
                ? "Testing ports between " + ends.size() + " of " + all + " hosts (`skep doctor` tests all of them): " + tried
                : "Testing ports between " + ends.size() + " hosts: " + tried;
    }

    /** Runs the probe. A blocked port is an error. Inconclusive results are reported once for each target host. */
    List<Finding> findings() throws InterruptedException {
        List<Finding> found = new ArrayList<>();
        Set<String> unknown = new HashSet<>();
        for (Wire wire :
                PortProbe.between(ends, ports, UUID.randomUUID().toString().substring(0, 8))) {
            boolean concerns = joining.contains(wire.from()) || joining.contains(wire.to());
            if (concerns && (wire.state() != Wire.State.UNKNOWN || unknown.add(wire.to()))) {
                wire.finding().ifPresent(found::add);
            }
        }
        return found;
    }
}
