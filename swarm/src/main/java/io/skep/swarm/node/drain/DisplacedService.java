package io.skep.swarm.node.drain;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.Wording;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.node.model.ReplicaStatus;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A replicated service that has running tasks on nodes that are about to be drained. */
record DisplacedService(ReplicaStatus status, SwarmService service) {

    static List<DisplacedService> findAll(EngineReader manager, ReadContext context, Collection<String> nodeIds)
            throws RemoteException, InterruptedException {
        List<ReplicaStatus> statuses = ReplicaStatus.of(manager, context);
        return among(SwarmService.list(manager), statuses, nodeIds);
    }

    static List<DisplacedService> among(
            List<SwarmService> services, List<ReplicaStatus> statuses, Collection<String> nodeIds) {
        List<DisplacedService> displaced = new ArrayList<>();
        for (SwarmService service : services) {
            statuses.stream()
                    .filter(status -> status.id().equals(service.id()))
                    .filter(status -> nodeIds.stream().anyMatch(node -> status.runningOn(node) > 0))
                    .forEach(status -> displaced.add(new DisplacedService(status, service)));
        }
        return displaced;
    }

    /**
     * Returns why the service would lose tasks if only the given nodes remained, or empty if they have enough capacity.
     */
    Optional<String> refusalReason(List<NodeView> remaining) {
        Placement placement = Placement.of(service);
        long capacity = placement.maxTasks(remaining);
        if (capacity >= Math.min(status.totalRunning(), status.replicas())) {
            return Optional.empty();
        }
        List<String> volumes = service.template().mounts().stream()
                .map(mount -> mount.source())
                .filter(source -> service.template().constraints().contains(LocalVolumeSpec.constraint(source)))
                .toList();
        if (!volumes.isEmpty()) {
            return Optional.of(
                    "service " + status.name() + " can run only on the host of its volume " + volumes.getFirst());
        }
        return Optional.of("service " + status.name() + " needs " + Wording.count(status.replicas(), "task")
                + ", but the other nodes can run at most " + capacity + placement.describe());
    }

    /** Returns whether a constraint keeps the service on the node that has its data. */
    boolean staysWithData() {
        return staysWithData(service);
    }

    /** Returns the IDs of the services that stay with their data. */
    static Set<String> stayingWithData(EngineReader manager) throws RemoteException, InterruptedException {
        return SwarmService.list(manager).stream()
                .filter(DisplacedService::staysWithData)
                .map(SwarmService::id)
                .collect(Collectors.toSet());
    }

    private static boolean staysWithData(SwarmService service) {
        return service.template().constraints().stream()
                .anyMatch(constraint -> LocalVolumeSpec.isGateConstraint(constraint)
                        || (constraint.contains(NodeDocument.HOST_LABEL + "==")
                                && !LocalVolumes.of(service).isEmpty()));
    }

    /** Returns why draining these nodes would permanently stop tasks of the service, or empty if it would not. */
    Optional<String> lossReason(Collection<String> nodeIds) {
        return nodeIds.stream().flatMap(node -> status.lossOn(node).stream()).findFirst();
    }
}
