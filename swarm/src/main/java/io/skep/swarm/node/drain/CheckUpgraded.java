package io.skep.swarm.node.drain;

import static io.skep.plans.warning.ProgressWarnings.NETWORK_PROBLEM;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.Durations;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeEngine;
import io.skep.swarm.node.membership.NetworkAgent;
import io.skep.swarm.node.membership.OverlayProbe;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import io.skep.swarm.service.placement.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks a node after an engine outage, before the upgrade moves on to the next node. Every task assigned to the node
 * must run, every service that had all its tasks must have them again, and overlay networking must work if it did
 * before. The step also fails if the engine was rolled back to its previous version, although the node is active again
 * by then.
 *
 * @param observe how long to wait before checking a second time, such as {@code 10s}; empty to check only once
 */
public record CheckUpgraded(Address address, String observe) implements ClusterStep, Step.Interruptible {

    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(5);

    /** A swarm's only manager knows no peer after a restart, and workers look for it once a minute (NetworkDB's rejoin interval). */
    private static final Duration OVERLAY_TIMEOUT = Duration.ofSeconds(80);

    private static final String ADVICE =
            ". The upgrade has stopped. Fix the problem, or revert the change in the" + " topology to roll back";

    @Override
    public String title() {
        return "Check " + address.label() + " after its engine restart";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.ReturnsNode(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        // The engine's outputs have a reason only if its change failed and was rolled back.
        String reason = NodeEngine.of(context.outputs(address.engine())).heldBack();
        if (!reason.isEmpty()) {
            throw new UserError(
                    reason.replaceFirst("\\.$", "") + ". The node accepts tasks again. The upgrade has stopped",
                    NextStep.manual("Fix the cause, or revert the engine's change in the topology."));
        }
        return verify(context, ADVICE);
    }

    /** Waits for the node and the services to recover. {@code advice} ends the message if they do not. */
    Entries verify(ApplyContext context, String advice) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(context, address);
        awaitRecovery(context, id, advice);
        if (!observe.isEmpty()) {
            context.progress("watching " + address.label() + " for " + observe);
            context.sleep(Durations.parse(observe));
            awaitRecovery(context, id, advice);
        }
        if (hadOverlayConnectivity(context)) {
            if (awaitOverlay(context)) {
                context.note("overlay traffic flows to and from " + address.label());
            } else {
                context.warnNow(
                        NETWORK_PROBLEM,
                        "no other node currently responds to " + address.label() + " over the overlay network");
            }
        }
        return PreDrainSnapshot.cleared();
    }

    /**
     * Waits until overlay traffic flows between this node and another, and returns false on a timeout. The wait is
     * needed because the other nodes take a while to become ready again after a manager's restart.
     */
    private boolean awaitOverlay(ApplyContext context) throws RemoteException, InterruptedException {
        Backoff backoff = context.backoff(OVERLAY_TIMEOUT, Duration.ofSeconds(2));
        while (OverlayProbe.probeFrom(context, address) != OverlayProbe.Outcome.CONNECTED) {
            if (!backoff.awaitNext()) {
                return false;
            }
        }
        return true;
    }

    private void awaitRecovery(ApplyContext context, String id, String advice)
            throws RemoteException, InterruptedException {
        EndedTasks endedTasks = new EndedTasks(context);
        try {
            context.poll(
                    RECOVERY_TIMEOUT,
                    address.label() + ": the services did not recover",
                    () -> findProblem(context, id, endedTasks),
                    Optional::isEmpty,
                    Optional::orElseThrow);
        } catch (RemoteException timeout) {
            if (NetworkAgent.isMissing(context, address)) {
                throw NetworkAgent.missingError(address);
            }
            throw findProblem(context, id, endedTasks)
                    .map(problem -> new RemoteException(
                            "after the engine restart on " + address.label() + ", " + problem + advice,
                            /* retryable= */ false,
                            timeout))
                    .orElse(timeout);
        }
    }

    /**
     * Describes the first sign that the services have not recovered, or returns empty if they have. Problems that a
     * service already had before the drain are ignored. As a side effect, {@link EndedTasks} may restart a service.
     */
    private Optional<String> findProblem(ApplyContext context, String id, EndedTasks endedTasks)
            throws RemoteException, InterruptedException {
        List<SwarmTask> nodeTasks = Managers.executeOnce(context, manager -> SwarmTask.onNode(manager, id));
        Optional<PreDrainSnapshot> snapshot = PreDrainSnapshot.fromOutputs(context.outputs(address));
        for (SwarmTask task : nodeTasks) {
            boolean shouldRun = task.shouldRun() && !wasDegraded(snapshot, task.serviceId());
            if (shouldRun && !task.isRunning()) {
                return Optional.of("a task on the node is " + ReplicaStatus.describeTask(task));
            } else if (shouldRun && hasStopped(context, task)) {
                return Optional.of("the container of a task on the node is not running");
            }
        }
        if (hadOverlayConnectivity(context)
                && OverlayProbe.probeFrom(context, address) == OverlayProbe.Outcome.DISCONNECTED) {
            return Optional.of(
                    "no overlay traffic flows between it and the other nodes (run `skep doctor` to test their ports)");
        }
        List<ReplicaStatus> degraded =
                Managers.executeOnce(context, manager -> ReplicaStatus.of(manager, context)).stream()
                        .filter(service -> service.isDegraded() && !wasDegraded(snapshot, service.id()))
                        .toList();
        if (snapshot.isPresent()) {
            List<String> ended = endedTasks.restart(degraded, snapshot.get(), nodeTasks);
            if (!ended.isEmpty()) {
                return Optional.of("the tasks of service " + ended.getFirst() + " have ended");
            }
        }
        for (ReplicaStatus service : degraded) {
            if (!hasRunOutOfNodes(context, id, service)) {
                return Optional.of("service " + service.describe());
            }
        }
        // A task in a crash loop spends most of its time waiting out the restart delay. Its desired state is then
        // "ready" instead of "running", so the first loop above misses it.
        return nodeTasks.stream()
                .filter(task -> task.desiredState().equals("ready"))
                .filter(task -> !wasDegraded(snapshot, task.serviceId()))
                .findFirst()
                .map(_ -> "a task on the node has ended and waits to be restarted");
    }

    /**
     * Returns whether a service would have too few nodes for its tasks even if all other nodes were in service. The
     * engine restart is then not the cause, so the check does not wait for the service. For example, the plan may have
     * removed a label from this node, and add it to another node only after this check.
     */
    private static boolean hasRunOutOfNodes(ApplyContext context, String id, ReplicaStatus service)
            throws RemoteException, InterruptedException {
        return service.schedulingError().isPresent()
                && Managers.executeOnce(context, manager -> {
                    Optional<Placement> placement =
                            SwarmService.find(manager, service.id()).map(Placement::of);
                    return placement.isEmpty()
                            || manager.nodes().stream()
                                            .filter(node -> !node.id().equals(id) || node.isActive())
                                            .mapToLong(placement.get()::capacityOf)
                                            .sum()
                                    < service.replicas();
                });
    }

    /**
     * Returns whether the node's own engine reports the task's container as not running. The managers cannot be trusted
     * on this after a restart. They keep a task's earlier state until the node reports again, which may be well after
     * the node is ready.
     */
    private boolean hasStopped(ApplyContext context, SwarmTask task) throws RemoteException, InterruptedException {
        return !task.containerId().isEmpty()
                && !HostEngines.reader(context, address).isRunning(task.containerId());
    }

    private boolean hadOverlayConnectivity(ApplyContext context) {
        return PreDrainSnapshot.fromOutputs(context.outputs(address))
                .filter(PreDrainSnapshot::overlayConnected)
                .isPresent();
    }

    private static boolean wasDegraded(Optional<PreDrainSnapshot> snapshot, String serviceId) {
        return snapshot.filter(stored -> stored.wasDegraded(serviceId)).isPresent();
    }
}
