package io.skep.provision.doctor;

import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * A host that is probed from all others, and from which all others are.
 *
 * @param address where other nodes reach it
 * @param own all its addresses, by which others know what it sent
 * @param manager whether it is or will be a manager
 */
public record ProbeEndpoint(String name, ReadOnlyConnection looking, String address, List<String> own, boolean manager) {

    /**
     * A host that was looked at: reached where it tells other nodes, else in its network with them.
     *
     * @param outputs of the host
     */
    public static ProbeEndpoint of(String name, ReadOnlyConnection looking, HostInspection sight, Entries outputs, boolean manager) {

        return new ProbeEndpoint(
                name, looking, sight.node().isEmpty() ? reached(outputs) : sight.node(), sight.addresses(), manager);
    }

    /** Where a host is in its network with the others, by its outputs. */
    static String reached(Entries outputs) {
        return Values.textOf(outputs, "private_address")
                .or(() -> Values.textOf(outputs, "address"))
                .orElse("");
    }
}
