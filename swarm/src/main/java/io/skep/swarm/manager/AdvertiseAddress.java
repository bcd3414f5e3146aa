package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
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
     * @param nodeSpec the node's spec, with all values known
     */
    public static String resolve(ReadContext context, Address host, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        Optional<String> configured = Values.textOf(nodeSpec, NodeAddresses.ADVERTISE);
        if (configured.isPresent()) {
            return HostAddresses.isIpLiteral(configured.get())
                    ? configured.get()
                    : HostAddresses.read(context, host).resolve(NodeAddresses.ADVERTISE, configured.get());
        }
        String address = defaultAddress(context, host)
                .orElseThrow(() -> new RemoteException(
                        host.label() + ": the host's address is unknown. Set advertise_addr", false));
        return isIpAddress(address) ? address : resolveOnHost(context, host, address);
    }

    /** Returns the host's private address if it has one, otherwise the address that skep connects to. */
    static Optional<String> defaultAddress(ReadContext context, Address host) {
        Entries outputs = context.outputs(host);
        return Values.textOf(outputs, "private_address")
                .filter(privateAddress -> !privateAddress.isEmpty())
                .or(() -> Values.textOf(outputs, "address"));
    }

    private static boolean isIpAddress(String address) {
        return address.matches("[0-9.]+") || address.contains(":");
    }

    private static String resolveOnHost(ReadContext context, Address host, String name)
            throws RemoteException, InterruptedException {
        CommandResult result = context.connectReadOnly(host).query(Command.readOnly("getent", "ahostsv4", name));
        String[] fields = result.stdout().strip().split("\\s+", 2);
        if (!result.isSuccess() || !isIpAddress(fields[0]) || fields[0].isEmpty() || fields[0].startsWith("127.")) {
            throw new RemoteException(
                    host.label() + ": the host name " + name
                            + " does not resolve to an address that other nodes can reach. Set swarm { advertise_addr = \"...\" }",
                    false);
        }
        return fields[0];
    }
}
