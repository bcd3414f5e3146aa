package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/**
 * Detects a node whose host no longer has the address that the node advertises. That address cannot be changed while
 * the node is a member. The check relies on the host's own list of addresses, and reports no change if the host cannot
 * list them.
 */
public final class MovedAddress {

    private MovedAddress() {}

    /**
     * Returns whether the member's address has changed.
     *
     * @param nodeSpec the spec with which the node joined
     */
    public static boolean is(ReadContext window, Address host, Membership own, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        String told = own.address();
        // A sole manager keeps working as it is, and could not leave and rejoin anyway.
        boolean alone = own.manager() && own.managers().size() <= 1;
        if (!own.active() || told.isEmpty() || alone) {
            return false;
        }
        Optional<String> asked = Values.textOf(nodeSpec, NodeAddresses.ADVERTISE);
        if (asked.isPresent() && HostAddresses.literal(asked.get())) {
            return false;
        }
        if (asked.isEmpty()
                && AdvertiseAddress.reached(window, host).filter(told::equals).isPresent()) {
            return false;
        }
        HostAddresses now = HostAddresses.of(window, host);
        return !now.all().isEmpty()
                && (asked.isPresent()
                        ? !now.chosen(NodeAddresses.ADVERTISE, asked.get()).equals(told)
                        : !now.has(told));
    }
}
