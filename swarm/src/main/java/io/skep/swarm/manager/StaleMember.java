package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Detects a host that still considers itself a member of a swarm that was dissolved, or that removed it, while the host
 * was unreachable. The state no longer has any trace of that membership. Such a host can safely be forced to leave,
 * because there is nothing to lose.
 */
public final class StaleMember {
    private StaleMember() {}

    /**
     * Returns whether the membership is provably stale. That is the case if every other manager that the host knows of
     * is a host of this topology, and each of them is in no swarm, is in this state's swarm, or is certainly gone. Call
     * this only for a member that this state's managers do not know.
     *
     * @param ours the ID of this state's swarm; empty if there is none
     */
    public static boolean is(ReadContext window, Membership membership, Optional<String> ours) throws InterruptedException {
        List<String> others = membership.managers().stream()
                // The host may still list itself from when it was a manager.
                .filter(address -> !address.equals(membership.address()))
                .toList();
        if (membership.manager() || others.isEmpty()) {
            return false;
        }
        for (String address : others) {
            Optional<Address> host = host(window, address);
            if (host.isEmpty() || !released(window, host.get(), ours)) {
                return false;
            }
        }
        return true;
    }

    private static boolean released(ReadContext window, Address host, Optional<String> ours) throws InterruptedException {
        if (window.seen(host) instanceof Observed.Absent) {
            return true;
        }
        try {
            Membership membership = Membership.of(HostEngines.look(window, host));
            return membership.inactive() || in(window, membership, ours);
        } catch (RemoteException unknown) {
            return false;
        }
    }

    /**
     * Returns whether a host is in this state's swarm: it is one of its managers, or the managers list it as a node,
     * for example after a demotion.
     */
    private static boolean in(ReadContext window, Membership membership, Optional<String> ours)
            throws RemoteException, InterruptedException {
        if (membership.manager()) {
            return ours.filter(membership.clusterId()::equals).isPresent();
        }
        return ours.isPresent()
                && !membership.nodeId().isEmpty()
                && Managers.find(window) instanceof Managers.Found.Reached reached
                && reached.engine()
                        .find(ApiPath.to("/nodes", membership.nodeId()))
                        .isPresent();
    }

    private static Optional<Address> host(ReadContext window, String address) {
        return window.outputs("host").entrySet().stream()
                .filter(host ->
                        addresses(window, host.getKey(), host.getValue()).contains(address))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static Set<String> addresses(ReadContext window, Address host, Entries outputs) {
        return Set.copyOf(List.of(
                Values.textOf(outputs, "address").orElse(""),
                Values.textOf(outputs, "private_address").orElse(""),
                Values.textOf(window.outputs(host.as("node")), "address").orElse("")));
    }
}
