package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.ReplicaStatus;
import io.skep.swarm.service.spec.ForcedUpdates;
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

    /**
     * Restarts services that had all their tasks before the restart and that Swarm has given up on, each at most once.
     *
     * @throws UserError if such a service is not skep's to update
     */
    void restart(List<ReplicaStatus> degraded) throws RemoteException, InterruptedException {
        for (ReplicaStatus service : degraded) {
            if (service.managed() && !restarted.contains(service.id()) && hasEnded(service)) {
                context.progress("restarting service " + service.name() + ", whose tasks ended with the engine");
                forceUpdate(service);
                restarted.add(service.id());
            }
        }
        for (ReplicaStatus service : degraded) {
            if (!service.managed() && hasEnded(service)) {
                throw new UserError(
                        "The tasks of service " + service.name()
                                + " ended with the engine, and Swarm does not replace them under"
                                + " the restart condition \"on-failure\". skep does not manage this service",
                        NextStep.manual(
                                "Run `docker service update --force " + service.name() + "`, then apply again."));
            }
        }
    }

    private boolean hasEnded(ReplicaStatus service) throws RemoteException, InterruptedException {
        List<SwarmTask> tasks = Managers.executeOnce(context, manager -> SwarmTask.ofService(manager, service.id()));
        boolean lacksReplacements =
                tasks.stream().filter(task -> !task.isUnwanted()).count() < service.replicas();
        return lacksReplacements
                && tasks.stream()
                        .anyMatch(task -> task.isComplete()
                                && task.template().restartCondition().equals("on-failure"))
                && Managers.executeOnce(context, manager -> manager.nodes().size() == 1);
    }

    @WithoutEffect("The engine's restart, which the plan names, has just stopped every task of the service.")
    private void forceUpdate(ReplicaStatus service) throws RemoteException, InterruptedException {
        Managers.execute(context, manager -> manager.updateService(service.id(), ForcedUpdates::force));
    }
}
