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
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Removes a managed service and waits until all its tasks have stopped, so that the resources it used are released. */
public record RemoveService(Address address) implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Set<String> OVER = Set.of("complete", "shutdown", "failed", "rejected", "remove", "orphaned");

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Remove service " + ObjectNames.docker(address);
    }

    @Override
    public boolean interruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        if (Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        Optional<String> id = Managers.act(world, manager -> remove(manager, world));
        if (id.isPresent()) {
            world.poll(
                    LIMIT,
                    "Tasks of the removed service " + ObjectNames.docker(address) + " did not stop",
                    () -> Managers.once(world, manager -> stopped(manager, id.get())));
        }
        return Entries.NONE;
    }

    private Optional<String> remove(EngineApi manager, ApplyContext world) throws RemoteException, InterruptedException {
        Optional<ObjectNode> service = Services.find(manager, ObjectNames.docker(address))
                .filter(found -> OwnerLabels.foreign(
                                found.path("Spec").path("Labels"),
                                world.ownership(),
                                world.outputs(address),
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

    private static Optional<Boolean> stopped(EngineApi manager, String id)
            throws RemoteException, InterruptedException {
        boolean busy = Services.remembered(manager, id).stream()
                .anyMatch(task -> !task.nodeId().isEmpty() && !OVER.contains(task.state()));
        return busy ? Optional.empty() : Optional.of(true);
    }
}
