package io.skep.plans.remote;

/** An SSH jump host (bastion) through which skep connects to a host that is not directly reachable. */
public sealed interface Jump {

    /**
     * A jump host with its own endpoint, which may in turn have a jump host.
     *
     * @param name the name to use in messages
     */
    record Machine(String name, Endpoint endpoint) implements Jump {}

    /**
     * Another host of the topology, given by an address such as {@code host.bravo}. {@link JumpResolver} looks up its
     * endpoint.
     */
    record OfTopology(String host) implements Jump {}
}
