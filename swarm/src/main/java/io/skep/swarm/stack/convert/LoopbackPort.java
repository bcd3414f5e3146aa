package io.skep.swarm.stack.convert;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.stack.compose.PortRange;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An entry of a service's {@code ports} with a loopback address, such as {@code 127.0.0.1:5432:5432}. It is attached to
 * the warning about that entry, so that {@code LoopbackPorts} can refuse a plan that would newly publish the port.
 */
public record LoopbackPort(Address service, PortRange range) implements Diagnostic.Extra {

    /** Returns whether a change of the service's spec publishes one of the entry's ports. */
    public boolean isAdded(Entries before, Entries after) {
        return !publishedBy(before).containsAll(publishedBy(after));
    }

    private Set<String> publishedBy(Entries spec) {
        return ServiceSpec.of(spec).ports().stream()
                .filter(port -> port.protocol().is(range.protocol())
                        && contains(range.published(), port.published().known().orElse(0L))
                        && contains(range.target(), port.target().known().orElse(0L)))
                .map(LoopbackPort::describe)
                .collect(Collectors.toSet());
    }

    private static String describe(ServiceSpec.Port port) {
        long published = port.published().known().orElse(0L);
        long target = port.target().known().orElse(0L);
        return published + ":" + target + (port.isHostMode() ? " host" : "");
    }

    private static boolean contains(PortRange.Span span, long port) {
        return span.first() <= port && port <= span.last();
    }
}
