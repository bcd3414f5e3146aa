package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.spec.Services;
import io.skep.swarm.service.spec.TaskSnapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Removes a managed service and waits until all its tasks have stopped, so that the resources it used are released. */
public record RemoveService(Address address) implements Step {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Set<String> TERMINAL_STATES =
            Set.of("complete", "shutdown", "failed", "rejected", "remove", "orphaned");

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Remove service " + ObjectNames.dockerName(address);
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
                    "Tasks of the removed service " + ObjectNames.dockerName(address) + " did not stop",
                    () -> Managers.executeOnce(context, manager -> checkTasksStopped(manager, id.get())));
        }
        return Entries.NONE;
    }

    private Optional<String> remove(EngineApi manager, ApplyContext context)
            throws RemoteException, InterruptedException {
        Optional<ObjectNode> service = Services.find(manager, ObjectNames.dockerName(address))
                .filter(found -> OwnerLabels.unmanagedReason(
                                found.path("Spec").path("Labels"),
                                context.ownership(),
                                context.outputs(address),
                                ServiceType.ID,
                                found.path("ID").asString(""))
                        .isEmpty());
        if (service.isEmpty()) {
            return Optional.empty();
        }
        String id = service.get().path("ID").asString("");
        manager.delete(ApiPath.to("/services", id));
        return Optional.of(id);
    }

    private Optional<Boolean> checkTasksStopped(EngineApi manager, String id)
            throws RemoteException, InterruptedException {
        Set<String> busyNodes = Services.allTasks(manager, ObjectNames.dockerName(address), id).stream()
                .filter(task -> !TERMINAL_STATES.contains(task.state()))
                .map(TaskSnapshot::nodeId)
                .collect(Collectors.toSet());
        // The swarm lists the tasks of a node that is down as running until the node returns.
        boolean hasActiveTasks = !busyNodes.isEmpty()
                && manager.list(ApiPath.to("/nodes")).stream()
                        .anyMatch(node -> busyNodes.contains(node.path("ID").asString(""))
                                && !node.at("/Status/State").asString("").equals("down"));
        return hasActiveTasks ? Optional.empty() : Optional.of(true);
    }
}
