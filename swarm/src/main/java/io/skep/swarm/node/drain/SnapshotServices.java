package io.skep.swarm.node.drain;

import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.node.membership.OverlayProbe;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Takes a snapshot of the services before a node is drained, as the baseline for later checks. If an earlier run took a
 * snapshot and left the node drained, that snapshot is kept, because the services may now be missing the tasks that the
 * drain stopped. Changes nothing in the swarm.
 */
public record SnapshotServices(Address address) implements ClusterStep, Step.Harmless {

    /**
     * The desired states of a task that is supposed to run. A replacement task stays ready during the restart delay
     * after a failure.
     */
    private static final Set<String> ACTIVE_DESIRED_STATES = Set.of("running", "ready");

    @Override
    public String title() {
        return "Record the status of services before draining " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<NodeView> entry = NodeDocument.findEntry(context, address);
        if (entry.isEmpty()) {
            return Entries.NONE;
        }
        String id = entry.get().id();
        String availability = entry.get().availability();
        // The node is not active, and an existing snapshot shows that it had another availability before.
        boolean leftDrained = !availability.equals("active")
                && PreDrainSnapshot.fromOutputs(context.outputs(address))
                        .filter(earlier -> !earlier.availability().equals(availability))
                        .isPresent();
        if (leftDrained) {
            context.progress(address.label()
                    + " was left drained by an earlier run. Services must return to their status before that drain");
            return Entries.NONE;
        }
        List<ReplicaStatus> services = Managers.execute(context, manager -> ReplicaStatus.of(manager, context));
        services.stream()
                .filter(ReplicaStatus::isDegraded)
                .forEach(service -> context.warnNow(
                        WORKLOAD_DISRUPTED,
                        "service " + service.describe() + " even before " + address.label() + " is drained"));
        List<SwarmTask> tasks = Managers.execute(context, manager -> SwarmTask.onNode(manager, id));
        return PreDrainSnapshot.of(
                        id,
                        availability,
                        services,
                        tasks.stream()
                                .filter(task -> task.isGlobal() && task.runsAsDesired())
                                .map(SwarmTask::serviceId)
                                .toList(),
                        degradedServicesOn(context, tasks),
                        OverlayProbe.probeFrom(context, address) == OverlayProbe.Outcome.CONNECTED)
                .outputs();
    }

    /**
     * Returns the IDs of services with a task on the node that should run but does not, or that is waiting to be
     * restarted. This is the only way to detect degraded global services.
     */
    private SortedSet<String> degradedServicesOn(ApplyContext context, List<SwarmTask> tasks)
            throws RemoteException, InterruptedException {
        TreeSet<String> serviceIds = new TreeSet<>();
        for (SwarmTask task : tasks) {
            if (ACTIVE_DESIRED_STATES.contains(task.desiredState()) && !task.isRunning()) {
                String serviceId = task.serviceId();
                if (serviceIds.add(serviceId)) {
                    context.warnNow(
                            WORKLOAD_DISRUPTED,
                            "a task of " + describeService(context, serviceId) + " on " + address.label() + " is "
                                    + ReplicaStatus.describeTask(task) + " even before the node is drained");
                }
            }
        }
        return serviceIds;
    }

    private static String describeService(ApplyContext context, String serviceId)
            throws RemoteException, InterruptedException {
        return "service "
                + Managers.execute(context, manager -> SwarmService.find(manager, serviceId))
                        .map(SwarmService::name)
                        .orElse(serviceId);
    }
}
