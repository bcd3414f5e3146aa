package io.skep.plans.remote;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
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
    public Entries resolve(Address host) throws RemoteException {
        return resolveJumps(outputs.apply(host), new ArrayList<>(List.of(host.toString())));
    }

    private Entries resolveJumps(Entries hostOutputs, List<String> visited) throws RemoteException {
        Entries via = EndpointOutputs.of(hostOutputs).via();
        if (via.entries().isEmpty()) {
            return hostOutputs;
        }
        String jumpHost = EndpointOutputs.of(via).host().orElse("");
        if (jumpHost.isEmpty()) {
            return hostOutputs.with("via", resolveJumps(via, visited));
        }
        if (visited.contains(jumpHost)) {
            throw new RemoteException(
                    "the jump hosts of " + visited.getFirst() + " form a cycle: " + String.join(" through ", visited)
                            + " through " + jumpHost,
                    false);
        }
        visited.add(jumpHost);
        Entries jumpOutputs = outputs.apply(Address.parse(jumpHost));
        if (EndpointOutputs.of(jumpOutputs).address().isEmpty()) {
            throw new RemoteException(
                    visited.getFirst() + " is reached through " + jumpHost + ", which has no address yet", true);
        }
        return hostOutputs.with("via", resolveJumps(jumpOutputs, visited));
    }
}
