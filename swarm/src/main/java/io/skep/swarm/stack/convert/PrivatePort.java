package io.skep.swarm.stack.convert;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.trigger.Trigger;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.block.PortFilter;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.stack.compose.PortRange;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An entry of a service's {@code ports} that is limited to one address, such as {@code 127.0.0.1:5432:5432}. It is attached to
 * the warning about that entry, which refuses only a plan that would newly publish the port.
 */
public record PrivatePort(PortRange range) implements Trigger {

    /** Where the routing mesh or an engine looks for a port, if the file names none. */
    private static final PortRange.Span CHOSEN_PORTS = new PortRange.Span(30_000, 65_535);

    /** A service that was lost, or whose creation is resumed, gets back the ports that it had. */
    @Override
    public boolean isPulledBy(Change change, Optional<Entries> stored) {
        Entries before = change.valuesBefore().or(() -> stored).orElse(Entries.NONE);
        return !publishedBy(before).containsAll(publishedBy(change.valuesAfter().orElse(Entries.NONE)));
    }

    /** Returns whether one of the firewalls closes the entry's ports on a host. */
    public boolean isClosed(Address host, List<PortFilter> firewalls) {
        PortRange.Span ports = range.published().first() == 0 ? CHOSEN_PORTS : range.published();
        return firewalls.stream()
                .anyMatch(filter -> filter.test().closes(host, range.protocol(), ports.first(), ports.last()));
    }

    private Set<String> publishedBy(Entries spec) {
        return ServiceSpec.of(spec).ports().stream()
                .filter(port -> port.protocol().is(range.protocol())
                        && range.published().contains(port.published().known().orElse(0L))
                        && range.target().contains(port.target().known().orElse(0L)))
                .map(PrivatePort::describe)
                .collect(Collectors.toSet());
    }

    private static String describe(ServiceSpec.Port port) {
        long published = port.published().known().orElse(0L);
        long target = port.target().known().orElse(0L);
        return published + ":" + target + (port.isHostMode() ? " host" : "");
    }
}
