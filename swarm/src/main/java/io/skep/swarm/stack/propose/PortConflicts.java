package io.skep.swarm.stack.propose;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.stack.adapt.PublicPort;
import io.skep.swarm.stack.compose.PortRange;
import java.util.List;

/**
 * Finds the ports that two services of a project cannot both publish, so that {@code init} writes no topology whose plan
 * is refused.
 *
 * @param hostPorts the services that {@code init} puts on one host, with their ports in host mode
 */
record PortConflicts(ComposeProject project, List<String> hostPorts) {

    /** Reports each port that an earlier service has taken. */
    void check(List<PublicPort> ports, Diagnostics diagnostics) {
        for (int index = 0; index < ports.size(); index++) {
            PublicPort port = ports.get(index);
            ports.subList(0, index).stream()
                    .filter(earlier -> conflict(earlier, port))
                    .findFirst()
                    .ifPresent(earlier -> diagnostics.add(error(earlier, port)));
        }
    }

    /** Services may share a port in host mode, if they can run on different hosts. */
    private boolean conflict(PublicPort one, PublicPort other) {
        boolean areOnOneHost = hostPorts.contains(one.service()) && hostPorts.contains(other.service());
        return !one.service().equals(other.service())
                && overlap(one.range(), other.range())
                && (areOnOneHost || isOnEveryHost(one) || isOnEveryHost(other));
    }

    private boolean isOnEveryHost(PublicPort port) {
        return port.range().mode().equals("ingress") && !hostPorts.contains(port.service());
    }

    private static boolean overlap(PortRange one, PortRange other) {
        return one.protocol().equals(other.protocol())
                && one.published().first() <= other.published().last()
                && other.published().first() <= one.published().last();
    }

    private Diagnostic error(PublicPort first, PublicPort second) {
        int number = Math.max(
                first.range().published().first(), second.range().published().first());
        return Diagnostic.error(
                        "Duplicate published port",
                        first.service() + " and " + second.service() + " both publish " + number + "/"
                                + second.range().protocol() + ".",
                        project.model()
                                .mapping("services")
                                .mapping(second.service())
                                .keyRange("ports"))
                .withHint("Change the port of one of the services.");
    }
}
