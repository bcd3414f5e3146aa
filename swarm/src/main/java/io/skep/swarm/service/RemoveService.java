package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectStep;
import io.skep.swarm.document.SwarmService;
import io.skep.swarm.document.SwarmTask;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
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
    public List<Effect> effects(PlanContext context) {
        boolean returns = context.change(address) instanceof Change.Replace;
        return List.of(new Effect.StopsTasks(address, returns ? TaskStop.REPLACE : TaskStop.REMOVE));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        Optional<String> id = Managers.execute(context, manager -> remove(manager, context));
        if (id.isPresent()) {
            context.poll(
                    TIMEOUT,
                    "Tasks of the removed service " + dockerName() + " did not stop",
                    () -> Managers.executeOnce(context, manager -> activeTasks(manager, id.get())),
                    List::isEmpty,
                    SwarmTask::describe);
        }
        return Entries.NONE;
    }

    /** Removes the service and returns its ID. Returns empty if there is no such service that this state manages. */
    @RequiresEffect(Effect.StopsTasks.class)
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

    private List<SwarmTask> activeTasks(EngineApi manager, String id) throws RemoteException, InterruptedException {
        // The engine rejects a filter on a service that was removed, so the tasks are found by the prefix of their
        // names.
        List<SwarmTask> tasks = SwarmTask.matching(manager, Map.of("name", List.of(dockerName() + "."))).stream()
                .filter(task -> task.serviceId().equals(id) && !task.hasEnded())
                .toList();
        if (tasks.isEmpty()) {
            return tasks;
        }
        // The swarm lists the tasks of a node that is down as running until the node returns.
        Set<String> liveNodes = manager.nodes().stream()
                .filter(node -> !node.isDown())
                .map(NodeView::id)
                .collect(Collectors.toSet());
        return tasks.stream().filter(task -> liveNodes.contains(task.nodeId())).toList();
    }
}
