package io.skep.swarm.legacy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Asks hosts for containers of legacy swarms, whoever made them, and the managers among these for their pools. Changes nothing. */
public final class LegacyStatusReader {

    private LegacyStatusReader() {}

    /** Those on hosts with an engine; what does not answer tells nothing. */
    public static List<LegacyStatus> of(ReadContext window, Collection<Address> hosts) throws InterruptedException {
        List<LegacyStatus> sights = new ArrayList<>();
        for (Address host : hosts) {
            sights.addAll(on(window, host));
        }
        return sights;
    }

    /** Those on one host. */
    public static List<LegacyStatus> on(ReadContext window, Address host) throws InterruptedException {
        List<LegacyStatus> sights = new ArrayList<>();
        try {
            for (LegacyContainer each : LegacyContainers.on(HostEngines.look(window, host))) {
                sights.add(new LegacyStatus(
                        host,
                        each.name(),
                        each.part(),
                        each.image(),
                        each.running(),
                        OwnerLabels.ours(
                                each.labels(),
                                window,
                                LegacyType.KIND,
                                each.part().output(),
                                each.id()),
                        each.told().discovery(),
                        each.told().strategy(),
                        each.told().advertise(),
                        info(window, host, each)));
            }
        } catch (RemoteException silent) {
            // Whoever asks tells of silent hosts by other means.
            return List.of();
        }
        return sights;
    }

    private static Optional<LegacyInfo> info(ReadContext window, Address host, LegacyContainer container)
            throws RemoteException, InterruptedException {
        if (container.part() == LegacyRole.AGENT) {
            return Optional.empty();
        }
        return Optional.of(
                container.running()
                        ? LegacyInfo.of(window.look(host), container.told())
                        : LegacyInfo.silent(container.name() + " does not run"));
    }
}
