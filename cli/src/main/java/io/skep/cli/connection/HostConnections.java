package io.skep.cli.connection;

import io.skep.plans.apply.Hosts;

/** The connections of one run. */
public interface HostConnections extends Hosts, AutoCloseable {

    /** Ends them; what runs detached on hosts goes on. */
    @Override
    void close();
}
