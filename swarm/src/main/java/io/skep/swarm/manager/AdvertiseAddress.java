package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import java.util.Optional;

/**
 * Determines the address that a node advertises to other nodes. The engine accepts IP addresses and interface names,
 * but not host names.
 */
public final class AdvertiseAddress {

    private AdvertiseAddress() {}

    /**
     * Returns the address to advertise. Uses {@code advertise_addr} from the node's spec (an address, an interface or a
     * subnet of the host) if it is set, then the host's private address, then the address that skep connects to. A host
     * name is resolved on the host itself.
     *
     * @param asked the node's spec, with all values known
     */
    public static String of(ReadContext window, Address host, Entries asked) throws RemoteException, InterruptedException {
        Optional<String> named = Values.textOf(asked, NodeAddresses.ADVERTISE);
        if (named.isPresent()) {
            return HostAddresses.literal(named.get())
                    ? named.get()
                    : HostAddresses.of(window, host).chosen(NodeAddresses.ADVERTISE, named.get());
        }
        String address = reached(window, host)
                .orElseThrow(() -> new RemoteException(
                        ObjectNames.shown(host) + ": the host's address is unknown. Set advertise_addr", false));
        return numeric(address) ? address : lookedUp(window, host, address);
    }

    /** Returns the host's private address if it has one, otherwise the address that skep connects to. */
    static Optional<String> reached(ReadContext window, Address host) {
        Entries facts = window.outputs(host);
        return Values.textOf(facts, "private_address")
                .filter(inner -> !inner.isEmpty())
                .or(() -> Values.textOf(facts, "address"));
    }

    private static boolean numeric(String address) {
        return address.matches("[0-9.]+") || address.contains(":");
    }

    private static String lookedUp(ReadContext window, Address host, String name)
            throws RemoteException, InterruptedException {
        CommandResult found = window.look(host).look(Command.reading("getent", "ahostsv4", name));
        String[] words = found.out().strip().split("\\s+", 2);
        if (!found.ok() || !numeric(words[0]) || words[0].isEmpty() || words[0].startsWith("127.")) {
            throw new RemoteException(
                    ObjectNames.shown(host) + ": the host name " + name + " does not resolve to an address that other nodes can reach. Set swarm { advertise_addr = \"...\" }",
                    false);
        }
        return words[0];
    }
}
