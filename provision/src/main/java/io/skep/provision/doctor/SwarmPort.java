package io.skep.provision.doctor;

/**
 * A port that must be open between swarm nodes.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param managers whether only managers listen on the port
 */
public record SwarmPort(String protocol, int number, boolean managers) {

    @Override
    public String toString() {
        return number + "/" + protocol;
    }
}
