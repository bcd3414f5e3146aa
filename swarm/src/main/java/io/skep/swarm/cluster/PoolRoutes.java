package io.skep.swarm.cluster;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import java.util.Optional;

/**
 * Checks that the swarm's overlay address pools do not overlap a network that a host already routes to. The pools
 * cannot be changed after the swarm is initialized.
 */
final class PoolRoutes {

    private static final Command ASK = Command.reading("ip", "-4", "route", "show");

    private PoolRoutes() {}

    /** Fails if an address pool in the spec overlaps one of the host's routes. */
    static void check(ReadContext window, Address host, Entries spec) throws RemoteException, InterruptedException {
        if (Values.textsOf(spec, "default_addr_pool").isEmpty()) {
            return;
        }
        CommandResult routes = window.look(host).look(ASK);
        for (String line : routes.out().lines().toList()) {
            String to = line.strip().split("\\s+", 2)[0];
            Optional<Cidr> route = Cidr.parseIpv4(to);
            for (String pool : Values.textsOf(spec, "default_addr_pool")) {
                if (route.isPresent()
                        && Cidr.parseIpv4(pool).filter(route.get()::overlaps).isPresent()) {
                    throw new RemoteException(
                            ObjectNames.shown(host) + ": default_addr_pool " + pool + " overlaps the host's route to " + to + " (" + line.strip() + "). Nodes would no longer reach that network, and the pool cannot" + " be changed after the swarm is initialized. Choose another pool",
                            false);
                }
            }
        }
    }
}
