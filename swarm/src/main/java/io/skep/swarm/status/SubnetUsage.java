package io.skep.swarm.status;

/**
 * The address usage of one subnet of a network.
 *
 * @param used the number of addresses held by tasks, services and the nodes' own endpoints
 * @param capacity the number of usable addresses
 */
public record SubnetUsage(String network, String subnet, long used, long capacity) {

    public long percentUsed() {
        return capacity == 0 ? 100 : used * 100 / capacity;
    }
}
