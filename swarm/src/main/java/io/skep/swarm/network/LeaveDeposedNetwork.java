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
 * Detaches managed services from the deposed networks of a resource, with a rolling update of each service. By now the
 * services are also attached to the current network, so any two tasks share a network at all times. A service that is
 * not yet attached to the current network is attached to it.
 */
public record LeaveDeposedNetwork(Address address) implements Step {

    private static final Duration LIMIT = Duration.ofHours(1);
    private static final String SERVICES = "/services";

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Detach services from network " + ObjectNames.docker(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        if (Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        String present = RemoveDeposedNetwork.present(world, address);
        List<String> left = Managers.act(world, manager -> leave(manager, world, present));
        for (String service : left) {
            world.poll(
                    LIMIT,
                    "A service did not detach from network " + ObjectNames.docker(address),
                    () -> Managers.once(world, manager -> settled(manager, service)));
        }
        return Entries.NONE;
    }

    private List<String> leave(EngineApi manager, ApplyContext world, String present)
            throws RemoteException, InterruptedException {
        Set<String> former = new HashSet<>();
        for (ObjectNode network : Networks.all(manager, world, address)) {
            if (!Networks.id(network).equals(present)) {
                former.add(Networks.id(network));
            }
        }
        List<String> left = new ArrayList<>();
        for (ObjectNode service : manager.list(ApiPath.to(SERVICES))) {
            JsonNode labels = service.path("Spec").path("Labels");
            String id = service.path("ID").asString("");
            boolean ours = OwnerLabels.foreign(labels, world.ownership()).isEmpty();
            boolean sent = ours
                    && manager.revise(
                            ApiPath.to(SERVICES, id),
                            ApiPath.to(SERVICES, id, "update"),
                            spec -> moved(spec, former, present));
            if (sent || (ours && updating(service))) {
                left.add(id);
            }
        }
        return left;
    }

    private static boolean updating(JsonNode service) {
        return service.path("UpdateStatus").path("State").asString("").equals("updating");
    }

    private static ObjectNode moved(ObjectNode spec, Set<String> former, String present) {
        JsonNode attached = spec.path("TaskTemplate").path("Networks");
        boolean on = false;
        boolean onFormer = false;
        for (JsonNode network : attached) {
            on |= network.path("Target").asString("").equals(present);
            onFormer |= former.contains(network.path("Target").asString(""));
        }
        if (!onFormer) {
            return spec;
        }
        ArrayNode networks = EngineJson.array();
        for (JsonNode network : attached) {
            if (!former.contains(network.path("Target").asString(""))) {
                networks.add(network);
            } else if (!on) {
                networks.add(((ObjectNode) network.deepCopy()).put("Target", present));
                on = true;
            }
        }
        DocumentWriter.inner(spec, "TaskTemplate").set("Networks", networks);
        return spec;
    }

    private Optional<Boolean> settled(EngineApi manager, String id) throws RemoteException, InterruptedException {
        Optional<ObjectNode> service = manager.find(ApiPath.to(SERVICES, id));
        JsonNode status = service.isEmpty() ? EngineJson.object() : service.get().path("UpdateStatus");
        String state = status.path("State").asString("completed");
        if (state.equals("updating")) {
            return Optional.empty();
        } else if (state.equals("completed")) {
            return Optional.of(true);
        }
        throw new RemoteException(
                "Service " + service.map(each -> each.path("Spec").path("Name").asString("")).orElse(id) + " did not detach from the deposed network " + ObjectNames.docker(address) + ". Its update state is " + state + ": " + status.path("Message").asString(""),
                false);
    }
}
