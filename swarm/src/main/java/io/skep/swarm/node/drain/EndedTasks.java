package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ForcedUpdates;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Brings back the tasks that an engine restart has ended on a swarm's only node, which is not drained. A program that shuts down
 * cleanly exits with status 0, and Swarm does not replace such a task under the restart condition {@code on-failure}.
 */
final class EndedTasks {

    private final ApplyContext context;
    private final Set<String> restarted = new HashSet<>();

    EndedTasks(ApplyContext context) {
        this.context = context;
    }

    /** A service that lacks tasks which it had before the restart. */
    private record ShortService(String id, String name, boolean managed, long wantedTasks) {}

    /**
     * Restarts services that had all their tasks before the restart and that Swarm has given up on, each at most once.
     *
     * @param degraded the replicated services that lack tasks since the restart
     * @return the names of the services whose tasks had still ended
     * @throws UserError if such a service is not skep's to update
     */
    List<String> restart(List<ReplicaStatus> degraded, PreDrainSnapshot before, List<SwarmTask> nodeTasks)
            throws RemoteException, InterruptedException {
        List<ShortService> ended = new ArrayList<>();
        for (ShortService service : servicesShortOfTasks(degraded, before, nodeTasks)) {
            if (hasEnded(service)) {
                ended.add(service);
            }
        }
        for (ShortService service : ended) {
            if (service.managed() && !restarted.contains(service.id())) {
                context.progress("restarting service " + service.name() + ", whose tasks ended with the engine");
                forceUpdate(service);
                restarted.add(service.id());
            }
        }
        for (ShortService service : ended) {
            if (!service.managed()) {
                throw new UserError(
                        "The tasks of service " + service.name()
                                + " ended with the engine, and Swarm does not replace them under"
                                + " the restart condition \"on-failure\". skep does not manage this service",
                        NextStep.manual(
                                "Run `docker service update --force " + service.name() + "`, then apply again."));
            }
        }
        return ended.stream().map(ShortService::name).toList();
    }

    /** Returns the degraded replicated services, and the global services whose task on this node has completed. */
    private List<ShortService> servicesShortOfTasks(
            List<ReplicaStatus> degraded, PreDrainSnapshot before, List<SwarmTask> nodeTasks)
            throws RemoteException, InterruptedException {
        List<ShortService> services = new ArrayList<>();
        degraded.forEach(service ->
                services.add(new ShortService(service.id(), service.name(), service.managed(), service.replicas())));
        List<String> globalIds = nodeTasks.stream()
                .filter(task ->
                        task.isGlobal() && task.isComplete() && before.running().containsKey(task.serviceId()))
                .map(SwarmTask::serviceId)
                .distinct()
                .toList();
        for (String id : globalIds) {
            // The plan may have changed the node, so that it no longer meets the service's constraints.
            List<NodeView> nodes = Managers.executeOnce(context, manager -> manager.nodes());
            Managers.executeOnce(context, manager -> SwarmService.find(manager, id))
                    .filter(service -> nodes.stream().anyMatch(Placement.of(service)::isEligible))
                    .ifPresent(service -> services.add(
                            new ShortService(id, service.name(), ServiceType.isManaged(context, service), 1)));
        }
        return services;
    }

    /** Returns whether Swarm has left a service short of tasks because they exited cleanly, in a swarm of one node. */
    private boolean hasEnded(ShortService service) throws RemoteException, InterruptedException {
        List<SwarmTask> tasks = Managers.executeOnce(context, manager -> SwarmTask.ofService(manager, service.id()));
        boolean lacksReplacements =
                tasks.stream().filter(task -> !task.isUnwanted()).count() < service.wantedTasks();
        return lacksReplacements
                && tasks.stream()
                        .anyMatch(task -> task.isComplete()
                                && task.template().restartCondition().equals("on-failure"))
                && Managers.executeOnce(context, manager -> manager.nodes().size() == 1);
    }

    @WithoutEffect("The engine's restart, which the plan names, has just stopped every task of the service.")
    private void forceUpdate(ShortService service) throws RemoteException, InterruptedException {
        Managers.execute(context, manager -> manager.updateService(service.id(), ForcedUpdates::force));
    }
}
