package io.skep.plans.remote;

/** What a host is reached through that is not reached from here: ssh's jump host, a bastion. */
public sealed interface Jump {

    /**
     * A machine, with all that is needed to reach it. It may have a jump of its own before it.
     *
     * @param name what it is called in messages
     */
    record Machine(String name, Endpoint endpoint) implements Jump {}

    /** Another host of the topology, by its address {@code host.bravo}: {@link JumpResolver} tells how that one is reached. */
    record OfTopology(String host) implements Jump {}
}
