package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.UpgradePolicy;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.DrainReason;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import java.util.List;

/**
 * Moves the tasks off a node. Services that may surge start their extra tasks before the node's tasks are stopped. If
 * no other node can run the extra tasks, the node is not drained. The evacuation is complete when as many tasks run
 * elsewhere as ran before.
 *
 * @param address the address of the node
 * @param surge which services may start extra tasks, as defined by {@link UpgradePolicy}
 */
public record TaskEvacuation(Address address, String surge, DrainReason drainReason) {

    /** The outcome of a drain that is refused because a service would lose tasks without getting replacements. */
    static final String REFUSED = "refused";

    public static final String LOSS_ADVICE =
            "Change the restart policy and apply that first, or accept the loss with `skep drain -force HOST`";

    /** Drains the node, and returns the services whose tasks cannot be scheduled on another node. */
    List<ReplicaStatus> evacuate(ApplyContext context, String nodeId, PreDrainSnapshot snapshot)
            throws RemoteException, InterruptedException {
        leftoverSurge(context, nodeId).scaleDown(context);
        List<ReplicaStatus> servicesOnNode =
                Managers.execute(context, manager -> ReplicaStatus.of(manager, context)).stream()
                        .filter(service -> service.runningOn(nodeId) > 0)
                        .toList();
        Surge extraTasks =
                new Surge(nodeId, servicesOnNode.stream().filter(this::maySurge).toList());
        if (!extraTasks.services().isEmpty()) {
            startSurge(context, nodeId, extraTasks, snapshot);
        }
        setAvailability(context, nodeId, "drain");
        extraTasks.scaleDown(context);
        return new ReplicaWaiter(context, drainReason)
                .awaitAll(
                        address.label() + ": the node's tasks did not move to other nodes",
                        status -> status.runningOn(nodeId) == 0
                                && status.runningElsewhere(nodeId) >= snapshot.requiredTasks(status));
    }

    /** Returns a message for each service that would permanently lose tasks if the node were drained. */
    static List<String> losses(ApplyContext context, String nodeId) throws RemoteException, InterruptedException {
        return Managers.execute(context, manager -> ReplicaStatus.of(manager, context)).stream()
                .flatMap(service -> service.lossOn(nodeId).stream())
                .toList();
    }

    /** Returns the surge that an interrupted run started and did not undo. */
    static Surge leftoverSurge(ApplyContext context, String nodeId) throws RemoteException, InterruptedException {
        List<ReplicaStatus> labeled = Managers.execute(context, manager -> ReplicaStatus.of(manager, context)).stream()
                .filter(service -> service.surges().containsKey(nodeId))
                .toList();
        return new Surge(nodeId, labeled);
    }

    static void setAvailability(ApplyContext context, String nodeId, String availability)
            throws RemoteException, InterruptedException {
        Managers.execute(
                context,
                manager -> manager.updateSpec(
                        NodeDocument.path(nodeId),
                        NodeDocument.updatePath(nodeId),
                        current -> current.put("Availability", availability)));
    }

    private boolean maySurge(ReplicaStatus service) {
        return service.managed()
                && service.irreplaceable().isEmpty()
                && switch (surge) {
                    case UpgradePolicy.ALL -> true;
                    case UpgradePolicy.START_FIRST -> service.startsFirst();
                    default -> false;
                };
    }

    private void startSurge(ApplyContext context, String nodeId, Surge extraTasks, PreDrainSnapshot snapshot)
            throws RemoteException, InterruptedException {
        setAvailability(context, nodeId, "pause");
        extraTasks.scaleUp(context);
        try {
            List<ReplicaStatus> unschedulable = new ReplicaWaiter(context, drainReason)
                    .awaitAll(
                            address.label() + ": the replacements for the node's tasks did not start",
                            status -> !extraTasks.includes(status)
                                    || status.runningElsewhere(nodeId) >= snapshot.requiredTasks(status));
            if (!unschedulable.isEmpty()) {
                throw noCapacityError(unschedulable.getFirst());
            }
        } catch (RemoteException e) {
            extraTasks.scaleDown(context);
            setAvailability(context, nodeId, snapshot.availability());
            throw e;
        }
    }

    private RemoteException noCapacityError(ReplicaStatus service) {
        String message = address.label() + " was not drained: service " + service.name()
                + " starts new tasks first, but no other node can run an extra task"
                + service.schedulingError().map(reason -> " (" + reason + ")").orElse("")
                + drainReason.capacityAdvice();
        return switch (drainReason) {
            case ENGINE -> new RemoteException(message, false);
            case DRAIN -> new ConvergenceException(message, REFUSED);
        };
    }
}
