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
    public static boolean hasMoved(ReadContext context, Address host, Membership membership, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        String advertised = membership.address();
        // The only manager cannot leave and rejoin. It gets its new address in place.
        if (membership.isInactive() || advertised.isEmpty() || membership.isOnlyManager()) {
            return false;
        }
        Optional<String> configured = Values.textOf(nodeSpec, NodeAddresses.ADVERTISE);
        if (configured.isPresent() && HostAddresses.isIpLiteral(configured.get())) {
            return false;
        }
        if (configured.isEmpty()
                && AdvertiseAddress.defaultAddress(context, host)
                        .filter(advertised::equals)
                        .isPresent()) {
            return false;
        }
        HostAddresses current = HostAddresses.read(context, host);
        return !current.addresses().isEmpty()
                && (configured.isPresent()
                        ? !current.resolve(NodeAddresses.ADVERTISE, configured.get())
                                .equals(advertised)
                        : !current.contains(advertised));
    }

    /**
     * Returns whether a member advertises an address that its host no longer has, and that its spec does not ask for.
     *
     * @param nodeSpec the desired spec, whose {@code advertise_addr} may be a public address that is not on the host
     */
    public static boolean hasLostAddress(ReadContext context, Address host, Membership membership, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        String advertised = membership.address();
        Optional<String> expected = Values.textOf(nodeSpec, NodeAddresses.ADVERTISE)
                .or(() -> AdvertiseAddress.defaultAddress(context, host));
        if (advertised.isEmpty() || expected.equals(Optional.of(advertised))) {
            return false;
        }
        HostAddresses current = HostAddresses.read(context, host);
        return !current.addresses().isEmpty() && !current.contains(advertised);
    }
}
