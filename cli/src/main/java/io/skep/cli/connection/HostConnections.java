package io.skep.cli.connection;

import io.skep.plans.apply.Hosts;

/** The connections to hosts that one run opens and shares. */
public interface HostConnections extends Hosts, AutoCloseable {

    /** Closes all connections. Detached commands on the hosts keep running. */
    @Override
    void close();
}
