package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectStep;
import io.skep.swarm.document.SwarmService;
import io.skep.swarm.document.SwarmTask;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Removes a managed service and waits until all its tasks have stopped, so that the resources it used are released. */
public record RemoveService(Address address) implements ObjectStep {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Override
    public String title() {
        return "Remove service " + dockerName();
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.find(context) instanceof Managers.SearchResult.NoSwarm) {
            return Entries.NONE;
        }
        Optional<String> id = Managers.execute(context, manager -> remove(manager, context));
        if (id.isPresent()) {
            context.poll(
                    TIMEOUT,
                    "Tasks of the removed service " + dockerName() + " did not stop",
                    () -> Managers.executeOnce(context, manager -> checkTasksStopped(manager, id.get())));
        }
        return Entries.NONE;
    }

    private Optional<String> remove(EngineApi manager, ApplyContext context)
            throws RemoteException, InterruptedException {
        Optional<String> id = SwarmService.named(manager, dockerName())
                .filter(service -> service.foreignReason(context.ownership(), context.outputs(address))
                        .isEmpty())
                .map(SwarmService::id);
        if (id.isPresent()) {
            manager.delete(ApiPath.to("/services", id.get()));
        }
        return id;
    }

    private Optional<Boolean> checkTasksStopped(EngineApi manager, String id)
            throws RemoteException, InterruptedException {
        // The engine rejects a filter on a service that was removed, so the tasks are found by the prefix of their
        // names.
        Set<String> busyNodes = SwarmTask.matching(manager, Map.of("name", List.of(dockerName() + "."))).stream()
                .filter(task -> task.serviceId().equals(id) && !task.hasEnded())
                .map(SwarmTask::nodeId)
                .collect(Collectors.toSet());
        // The swarm lists the tasks of a node that is down as running until the node returns.
        boolean hasActiveTasks = !busyNodes.isEmpty()
                && manager.nodes().stream().anyMatch(node -> busyNodes.contains(node.id()) && !node.isDown());
        return hasActiveTasks ? Optional.empty() : Optional.of(true);
    }
}
