package io.skep.plans.remote;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Resolves jump hosts that are other hosts of the topology. It uses their latest outputs, because their addresses may
 * have changed since the host was stored. Has no side effects.
 *
 * @param outputs returns the latest outputs of a host, or {@link Entries#NONE} if nothing is known
 */
public record JumpResolver(Function<Address, Entries> outputs) {

    /**
     * Returns a host's outputs with all jump hosts filled in, so that {@link Endpoint#fromOutputs} can read the whole
     * route.
     *
     * @throws RemoteException if a jump host has no address yet (retryable), or if the jump hosts form a cycle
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
                    "the jump hosts of " + before.getFirst() + " form a cycle: " + String.join(" through ", before) + " through " + through,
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
