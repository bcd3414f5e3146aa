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
 * The ports between hosts that are to be in one swarm, tried because some of them join. A host is left out where it is not certain at which
 * address the others will reach it: where it has none of its own that is known, but an interface to choose one by, or one that is translated.
 *
 * @param ends the hosts that join, and those of the swarm they come into
 * @param joining names of the former
 * @param all how many there are, of which {@code ends} may be a part
 */
record JoinProbe(List<ProbeEndpoint> ends, Set<String> joining, List<SwarmPort> ports, int all) {

    /** Each host sends to each other one: beyond this it would take long, and tell little more. */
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
        // One that joins anew may do so just because the address it tells now is wrong.
        String untold = joins ? ProbeEndpoint.reached(window.outputs(host)) : usual.address();
        String address = told ? Values.textOf(node, "advertise_addr").orElse("") : untold;
        boolean own = usual.own().isEmpty() || usual.own().contains(address);
        return own && IPV4.matcher(address).matches()
                ? Optional.of(new ProbeEndpoint(usual.name(), usual.looking(), address, usual.own(), usual.manager()))
                : Optional.empty();
    }

    /** Whether there is anybody to try them with. */
    boolean needed() {
        return ends.size() > 1 && ends.stream().anyMatch(end -> joining.contains(end.name()));
    }

    /** What is being done, for people. */
    String announced() {
        String tried = String.join(", ", ports.stream().map(SwarmPort::toString).toList());
        return all > ends.size()
                ? "Trying ports between " + ends.size() + " of the " + all + " hosts (skep doctor tries all): " + tried
                : "Trying ports between the " + ends.size() + " hosts: " + tried;
    }

    /** Tries them. One that is blocked is grave; where nothing is known of a host, that is said once. */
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
