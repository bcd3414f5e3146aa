package io.skep.provision.fake;

import io.skep.plans.apply.Hosts;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/** Gives the same connection for every host. */
public record FixedConnectionHosts(Connection connection) implements Hosts {
    @Override
    public ReadOnlyConnection connectReadOnly(Address host, Entries outputs) {
        return connection;
    }

    @Override
    public Connection connect(Address host, Entries outputs) {
        return connection;
    }
}
