package io.skep.plans.remote;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Fills in the way to a host that leads through other hosts of its topology, from what is known of these now: they may have moved since
 * the host was recorded. Pure.
 *
 * @param outputs the newest outputs of a host; {@link Entries#NONE} where nothing is known
 */
public record JumpResolver(Function<Address, Entries> outputs) {

    /**
     * The outputs of a host, from which {@link Endpoint#fromOutputs} reads the whole way.
     *
     * @throws RemoteException where the way leads through a host without an address, which may get one, or in a circle
     */
    public Entries to(Address host) throws RemoteException {
        return complete(outputs.apply(host), new ArrayList<>(List.of(host.toString())));
    }

    private Entries complete(Entries described, List<String> before) throws RemoteException {
        Entries via = Values.entriesOf(described, "via");
        if (via.entries().isEmpty()) {
            return described;
        }
        String through = Values.textOf(via, "host").orElse("");
        if (through.isEmpty()) {
            return described.with("via", complete(via, before));
        }
        if (before.contains(through)) {
            throw new RemoteException(
                    "the way to " + before.getFirst() + " leads in a circle: " + String.join(" through ", before)
                            + " through " + through,
                    false);
        }
        before.add(through);
        Entries jump = outputs.apply(Address.parse(through));
        if (Values.textOf(jump, "address").isEmpty()) {
            throw new RemoteException(
                    before.getFirst() + " is reached through " + through + ", which has no address yet", true);
        }
        return described.with("via", complete(jump, before));
    }
}
