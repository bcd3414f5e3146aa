package io.skep.swarm.stack.propose;

import io.skep.plans.failure.UserError;
import io.skep.swarm.stack.adapt.PublicPort;
import io.skep.swarm.stack.adapt.ServiceNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Divides the ports that a Compose project publishes into those that {@code init} opens and those that stay closed. A file
 * often publishes a database for the developer's own machine, so only the web's ports open without {@code -open}.
 */
public record ProposedPorts(List<PublicPort> open, List<PublicPort> closed) {
    private static final Set<String> WEB = Set.of("80", "443", "443/udp");

    /** Fails with a {@link UserError} if a requested port is not among the published ones. */
    static ProposedPorts of(List<PublicPort> published, List<String> requested) {
        List<String> candidates = texts(published);
        List<String> wanted =
                requested.stream().map(port -> port.replaceFirst("/tcp$", "")).toList();
        for (String port : wanted) {
            if (!candidates.contains(port)) {
                throw new UserError("Cannot open \"" + port + "\", because the stack publishes "
                        + (candidates.isEmpty() ? "no port" : "only " + String.join(", ", candidates))
                        + " on all addresses. Give -open the host's side of such an entry of \"ports\".");
            }
        }
        Map<Boolean, List<PublicPort>> isOpen = published.stream()
                .collect(Collectors.partitioningBy(port -> WEB.contains(port.text()) || wanted.contains(port.text())));
        return new ProposedPorts(isOpen.getOrDefault(true, List.of()), isOpen.getOrDefault(false, List.of()));
    }

    /** Returns the ports as a firewall lists them. */
    static List<String> texts(List<PublicPort> ports) {
        return ports.stream().map(PublicPort::text).distinct().toList();
    }

    /** Returns the services whose clients come through the routing mesh, which hides their addresses. */
    List<String> meshServices(List<String> hostPorts) {
        return open.stream()
                .filter(port -> port.range().mode().equals("ingress"))
                .map(PublicPort::service)
                .filter(service -> !hostPorts.contains(service))
                .distinct()
                .toList();
    }

    List<ServiceNote> notes(List<String> hostPorts) {
        List<ServiceNote> notes = new ArrayList<>();
        for (String service : open.stream().map(PublicPort::service).distinct().toList()) {
            List<String> ports = textsOf(service, open);
            notes.add(new ServiceNote(service, subject(ports) + " open to everyone."));
        }
        for (String service :
                closed.stream().map(PublicPort::service).distinct().toList()) {
            List<String> ports = textsOf(service, closed);
            notes.add(new ServiceNote(
                    service, subject(ports) + " closed without -open=" + String.join(",", ports) + "."));
        }
        meshServices(hostPorts)
                .forEach(service -> notes.add(new ServiceNote(
                        service, "Clients' IP addresses are hidden. A comment in the topology has the fix.")));
        return notes;
    }

    private static List<String> textsOf(String service, List<PublicPort> ports) {
        return texts(
                ports.stream().filter(port -> port.service().equals(service)).toList());
    }

    private static String subject(List<String> ports) {
        return (ports.size() == 1 ? "Port %s is" : "Ports %s are").formatted(String.join(", ", ports));
    }
}
