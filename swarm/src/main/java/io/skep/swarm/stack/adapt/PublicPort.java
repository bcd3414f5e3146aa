package io.skep.swarm.stack.adapt;

import io.skep.swarm.stack.compose.PortRange;

/** An entry of a service's {@code ports} that stays published. */
public record PublicPort(String service, PortRange range) {

    /** Returns the published ports as a firewall lists them. */
    public String text() {
        return PortEquivalents.text(range.published()) + (range.protocol().equals("tcp") ? "" : "/" + range.protocol());
    }
}
