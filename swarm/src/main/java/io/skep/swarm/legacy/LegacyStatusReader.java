package io.skep.swarm.legacy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Reads the status of the legacy Swarm containers on hosts, managed or not, and queries each manager for its cluster.
 * Read-only.
 */
public final class LegacyStatusReader {

    private LegacyStatusReader() {}

    /** Returns the status of the containers on all the hosts. Unreachable hosts are skipped. */
    public static List<LegacyStatus> readAll(ReadContext context, Collection<Address> hosts)
            throws InterruptedException {
        return FanOut.map(List.copyOf(hosts), host -> read(context, host)).stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the status of the containers on one host, or an empty list if the host is unreachable. */
    public static List<LegacyStatus> read(ReadContext context, Address host) throws InterruptedException {
        List<LegacyStatus> statuses = new ArrayList<>();
        try {
            for (LegacyContainer container : LegacyContainers.list(HostEngines.reader(context, host))) {
                statuses.add(new LegacyStatus(
                        host,
                        container.name(),
                        container.role(),
                        container.image(),
                        container.running(),
                        OwnerLabels.isManaged(
                                container.labels(),
                                context,
                                LegacyType.KIND,
                                container.role().idOutput(),
                                container.id()),
                        container.arguments().discovery(),
                        container.arguments().strategy(),
                        container.arguments().advertise(),
                        queryManager(context, host, container)));
            }
        } catch (RemoteException e) {
            // Callers report unreachable hosts separately.
            return List.of();
        }
        return statuses;
    }

    private static Optional<LegacyInfo> queryManager(ReadContext context, Address host, LegacyContainer container)
            throws RemoteException, InterruptedException {
        if (container.role() == LegacyRole.AGENT) {
            return Optional.empty();
        }
        return Optional.of(
                container.running()
                        ? LegacyInfo.query(context.connectReadOnly(host), container.arguments())
                        : LegacyInfo.failed(container.name() + " is not running"));
    }
}
