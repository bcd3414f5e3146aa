package io.skep.provision.doctor;

/**
 * A port that must be open between swarm nodes.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param managersOnly whether only managers listen on the port
 */
public record SwarmPort(String protocol, int number, boolean managersOnly) {

    @Override
    public String toString() {
        return number + "/" + protocol;
    }
}
