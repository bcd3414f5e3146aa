package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detaches managed services from the deposed networks of a resource, with a rolling update of each
 * service. A <em>deposed</em> network is one that has been replaced but still exists.
 *
 * <p>Earlier steps have attached the services to the new network as well, so any two tasks share a
 * network at all times. A service that those steps did not attach is attached here.
 */
public record LeaveDeposedNetwork(Address address) implements ObjectStep {

    private static final Duration TIMEOUT = Duration.ofHours(1);

    @Override
    public String title() {
        return "Detach services from network " + dockerName();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.InterruptsUsers(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        String currentId = ObjectOutputs.storedId(context, address)
                .orElseThrow(() -> new RemoteException(
                        "Cannot determine which network of " + address + " to keep, because the state has no ID for it",
                        /* retryable= */ false));
        List<String> updatingServices =
                Managers.execute(context, manager -> detachServices(manager, context, currentId));
        for (String service : updatingServices) {
            context.poll(
                    TIMEOUT,
                    "A service did not detach from network " + dockerName(),
                    () -> Managers.executeOnce(context, manager -> runningUpdate(manager, service)),
                    Optional::isEmpty,
                    updating -> "service " + updating.orElseThrow().name() + " is still updating");
        }
        return Entries.NONE;
    }

    /**
     * Starts the updates. Returns the IDs of the managed services that are now updating, even from
     * an earlier run.
     */
    @RequiresEffect(Effect.InterruptsUsers.class)
    private List<String> detachServices(EngineApi manager, ApplyContext context, String currentId)
            throws RemoteException, InterruptedException {
        Set<String> deposedIds = Networks.findAll(manager, context, address).stream()
                .map(SwarmNetwork::id)
                .filter(id -> !id.equals(currentId))
                .collect(Collectors.toSet());
        List<String> updatingServices = new ArrayList<>();
        for (SwarmService service : SwarmService.list(manager)) {
            String id = service.id();
            boolean managed = service.isLabeledBy(context.ownership());
            boolean updated = managed
                    && manager.updateService(id, spec -> {
                        TaskTemplate.of(spec).moveToNetwork(deposedIds, currentId);
                        return spec;
                    });
            if (updated || (managed && service.updateState().equals("updating"))) {
                updatingServices.add(id);
            }
        }
        return updatingServices;
    }

    /**
     * Returns the service while it is updating, and empty once it is done. Fails if the update
     * paused or rolled back.
     */
    private Optional<SwarmService> runningUpdate(EngineApi manager, String id)
            throws RemoteException, InterruptedException {
        Optional<SwarmService> service = SwarmService.find(manager, id);
        return switch (service.map(SwarmService::updateState).orElse("")) {
            case "updating" -> service;
            case "", "completed" -> Optional.empty();
            case String state ->
                throw new RemoteException(
                        "Service " + service.get().name() + " did not detach from the deposed network " + dockerName()
                                + ". Its update state is " + state + ": "
                                + service.get().updateMessage(),
                        /* retryable= */ false);
        };
    }
}
