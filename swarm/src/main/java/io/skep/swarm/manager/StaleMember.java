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
 * A host that takes itself for a member of a swarm that ended, or that removed it, while it could not be reached: nothing else remembers, since
 * the record ended with the swarm. It may leave by force, for there is nothing to lose.
 */
public final class StaleMember {
    private StaleMember() {}

    /**
     * Whether a membership is one. Proved where every other manager the host knows of is a host of this topology, and each of these is in no
     * swarm, in ours, or is certainly not there. Asked only of a member whom no manager of ours knows; false where it cannot be proved.
     *
     * @param ours the id of our swarm; empty where there is none
     */
    public static boolean is(ReadContext window, Membership membership, Optional<String> ours) throws InterruptedException {
        List<String> others = membership.managers().stream()
                // It was one itself when it last heard of them, and is none now.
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

    /** Whether a host is in our swarm: it manages it, or the managers know it, as one that was demoted meanwhile. */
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
