package io.skep.provision.doctor;

import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/**
 * A host that takes part in a port probe, as both sender and receiver.
 *
 * @param address the address at which other nodes reach the host
 * @param localAddresses all of the host's addresses, by which receivers recognize its packets
 * @param manager whether the host is, or will be, a manager
 * @param admitsSenders whether skep's own firewall on the host lets the senders through while the probe lasts, as it
 *     will once they have joined. The probe then shows what other firewalls do.
 */
public record ProbeEndpoint(
        String name,
        ReadOnlyConnection connection,
        String address,
        List<String> localAddresses,
        boolean manager,
        boolean admitsSenders) {

    /** Creates an endpoint that is probed through all of its firewalls. */
    public ProbeEndpoint(
            String name, ReadOnlyConnection connection, String address, List<String> localAddresses, boolean manager) {
        this(name, connection, address, localAddresses, manager, false);
    }

    /**
     * Creates an endpoint for an inspected host. It uses the node's advertise address if there is one, and otherwise
     * the address from the host's outputs.
     *
     * @param outputs the outputs of the host resource
     */
    public static ProbeEndpoint of(
            String name, ReadOnlyConnection connection, HostInspection inspection, Entries outputs, boolean manager) {

        return new ProbeEndpoint(
                name,
                connection,
                inspection.advertiseAddress().isEmpty() ? internalAddress(outputs) : inspection.advertiseAddress(),
                inspection.addresses(),
                manager);
    }

    /** Returns the private address from a host's outputs, falling back to its main address. */
    static String internalAddress(Entries outputs) {
        return HostOutputs.of(outputs).internalAddress().orElse("");
    }
}
