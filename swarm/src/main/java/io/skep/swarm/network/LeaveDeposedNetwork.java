package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Detaches managed services from the deposed networks of a resource, with a rolling update of each service. Earlier
 * steps have attached the services to the current network, so any two tasks share a network at all times. A service
 * that those steps did not attach is attached here.
 */
public record LeaveDeposedNetwork(Address address) implements Step {

    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final String SERVICES = "/services";

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Detach services from network " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.find(context) instanceof Managers.SearchResult.NoSwarm) {
            return Entries.NONE;
        }
        String currentId = RemoveDeposedNetwork.currentId(context, address);
        List<String> updatingServices =
                Managers.execute(context, manager -> detachServices(manager, context, currentId));
        for (String service : updatingServices) {
            context.poll(
                    TIMEOUT,
                    "A service did not detach from network " + ObjectNames.dockerName(address),
                    () -> Managers.executeOnce(context, manager -> checkUpdateCompleted(manager, service)));
        }
        return Entries.NONE;
    }

    private List<String> detachServices(EngineApi manager, ApplyContext context, String currentId)
            throws RemoteException, InterruptedException {
        Set<String> deposedIds = new HashSet<>();
        for (ObjectNode network : Networks.findAll(manager, context, address)) {
            if (!Networks.id(network).equals(currentId)) {
                deposedIds.add(Networks.id(network));
            }
        }
        List<String> updatingServices = new ArrayList<>();
        for (ObjectNode service : manager.list(ApiPath.to(SERVICES))) {
            JsonNode labels = service.path("Spec").path("Labels");
            String id = service.path("ID").asString("");
            boolean managed =
                    OwnerLabels.unmanagedReason(labels, context.ownership()).isEmpty();
            boolean updated = managed
                    && manager.updateSpec(
                            ApiPath.to(SERVICES, id),
                            ApiPath.to(SERVICES, id, "update"),
                            spec -> moveToCurrentNetwork(spec, deposedIds, currentId));
            if (updated || (managed && isUpdating(service))) {
                updatingServices.add(id);
            }
        }
        return updatingServices;
    }

    private static boolean isUpdating(JsonNode service) {
        return service.path("UpdateStatus").path("State").asString("").equals("updating");
    }

    private static ObjectNode moveToCurrentNetwork(ObjectNode spec, Set<String> deposedIds, String currentId) {
        JsonNode attached = spec.path("TaskTemplate").path("Networks");
        boolean onCurrent = false;
        boolean onDeposed = false;
        for (JsonNode network : attached) {
            onCurrent |= network.path("Target").asString("").equals(currentId);
            onDeposed |= deposedIds.contains(network.path("Target").asString(""));
        }
        if (!onDeposed) {
            return spec;
        }
        ArrayNode networks = EngineJson.array();
        for (JsonNode network : attached) {
            if (!deposedIds.contains(network.path("Target").asString(""))) {
                networks.add(network);
            } else if (!onCurrent) {
                networks.add(((ObjectNode) network.deepCopy()).put("Target", currentId));
                onCurrent = true;
            }
        }
        DocumentWriter.getOrCreateObject(spec, "TaskTemplate").set("Networks", networks);
        return spec;
    }

    private Optional<Boolean> checkUpdateCompleted(EngineApi manager, String id)
            throws RemoteException, InterruptedException {
        Optional<ObjectNode> service = manager.find(ApiPath.to(SERVICES, id));
        JsonNode status =
                service.isEmpty() ? EngineJson.object() : service.get().path("UpdateStatus");
        String state = status.path("State").asString("completed");
        if (state.equals("updating")) {
            return Optional.empty();
        } else if (state.equals("completed")) {
            return Optional.of(true);
        }
        throw new RemoteException(
                "Service "
                        + service.map(found -> found.path("Spec").path("Name").asString(""))
                                .orElse(id) + " did not detach from the deposed network "
                        + ObjectNames.dockerName(address) + ". Its update state is " + state + ": "
                        + status.path("Message").asString(""),
                false);
    }
}
