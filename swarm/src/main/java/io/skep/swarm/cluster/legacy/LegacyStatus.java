package io.skep.swarm.cluster.legacy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The status of one legacy Swarm container.
 *
 * @param host the host that the container is on
 * @param managed whether skep created or adopted the container
 * @param strategy the scheduling strategy; empty for an agent
 * @param advertise the advertised {@code address:port}
 * @param info the cluster status that a manager reports; empty for an agent
 */
public record LegacyStatus(
        Address host,
        String container,
        LegacyRole role,
        String image,
        boolean running,
        boolean managed,
        String discovery,
        String strategy,
        String advertise,
        Optional<LegacyInfo> info) {

    /** Returns the status of the containers on one host, managed or not, or an empty list if the host is unreachable. */
    public static List<LegacyStatus> read(ReadContext context, Address host) throws InterruptedException {
        List<LegacyStatus> statuses = new ArrayList<>();
        try {
            for (LegacyContainer container : LegacyContainer.list(HostEngines.reader(context, host))) {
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
