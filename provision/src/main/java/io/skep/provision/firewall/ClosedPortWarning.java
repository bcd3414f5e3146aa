package io.skep.provision.firewall;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.facts.TopologyFacts;
import io.skep.provision.warning.SettingWarnings;
import java.util.ArrayList;
import java.util.List;

/**
 * Warns about a service's published port that no firewall opens. A port that is open on only some
 * nodes causes no warning, because that is probably deliberate.
 *
 * <p>The hint does not simply advise opening the port. The service may come from a Compose file
 * that binds the port to loopback, and its spec does not record that.
 */
public final class ClosedPortWarning implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<FirewallSpec> firewalls = context.desiredAddresses(FirewallType.KIND).stream()
                .flatMap(firewall -> context.spec(firewall).stream())
                .map(FirewallSpec::of)
                .filter(spec -> !spec.swarmPorts().known().isEmpty())
                .toList();
        if (firewalls.isEmpty()) {
            return List.of();
        }
        List<FirewallPort> open = firewalls.stream()
                .flatMap(spec -> spec.allow().stream())
                .flatMap(allow -> FirewallPort.listOf(allow.ports().known()).stream())
                .toList();
        // A host-mode port is published only on the nodes that run the service's tasks. Those nodes
        // may have no firewall, so such ports are checked only if every node has one.
        boolean coversAllNodes =
                firewalls.size() >= context.desiredAddresses(Kinds.NODE).size();
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            List<String> closed = publishedPorts(context.spec(service).orElse(Entries.NONE), coversAllNodes).stream()
                    .filter(port -> open.stream().noneMatch(range -> range.contains(port)))
                    .map(port -> "\"" + port.text() + "\"")
                    .toList();
            if (!closed.isEmpty()) {
                String ports = String.join(", ", closed);
                warnings.add(
                        SettingWarnings.PUBLISHED_PORT_CLOSED
                                .about(
                                        service,
                                        context.describe(service) + " publishes " + ports
                                                + ", which no firewall opens.")
                                .withHint(
                                        "If that is meant, accept this warning. Only a port that is meant to be public belongs in an allow block of the firewall."));
            }
        }
        return warnings;
    }

    /** Returns the ports that a service publishes, except those that are sensitive, unknown or chosen by the swarm. */
    static List<FirewallPort> publishedPorts(Entries service, boolean withHostMode) {
        List<FirewallPort> ports = new ArrayList<>();
        for (TopologyFacts.Service.Port port : TopologyFacts.Service.of(service).ports()) {
            if ((withHostMode || !port.mode().is("host"))
                    && port.published() instanceof Value.Numeric published
                    && port.protocol() instanceof Value.Text(String protocol)) {
                FirewallPort.parse(published.plain() + "/" + protocol).ifPresent(ports::add);
            }
        }
        return ports;
    }
}
