package io.skep.swarm.cluster;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/**
 * Checks that the swarm's overlay address pools do not overlap a network that a host already routes to. The pools
 * cannot be changed after the swarm is initialized.
 */
final class PoolRoutes {

    private static final Command SHOW_ROUTES = Command.readOnly("ip", "-4", "route", "show");

    private PoolRoutes() {}

    /** Fails if an address pool in the spec overlaps one of the host's routes. */
    static void checkNoOverlap(ReadContext context, Address host, Entries spec)
            throws RemoteException, InterruptedException {
        if (Values.textsOf(spec, "default_addr_pool").isEmpty()) {
            return;
        }
        CommandResult routes = context.connectReadOnly(host).query(SHOW_ROUTES);
        for (String line : routes.stdout().lines().toList()) {
            String destination = line.strip().split("\\s+", 2)[0];
            Optional<Cidr> route = Cidr.parseIpv4(destination);
            for (String pool : Values.textsOf(spec, "default_addr_pool")) {
                if (route.isPresent()
                        && Cidr.parseIpv4(pool).filter(route.get()::overlaps).isPresent()) {
                    throw new RemoteException(
                            host.label() + ": default_addr_pool " + pool
                                    + " overlaps the host's route to " + destination + " (" + line.strip()
                                    + "). Nodes would no longer reach that network, and the pool cannot"
                                    + " be changed after the swarm is initialized. Choose another pool",
                            false);
                }
            }
        }
    }
}
