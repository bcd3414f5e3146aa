package io.skep.swarm.service.spec;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** Reading services and their tasks through a manager. */
public final class Services {

    private Services() {}

    /** The service of exactly this name. */
    public static Optional<ObjectNode> find(EngineReader manager, String name) throws RemoteException, InterruptedException {
        // The engine also answers to the beginning of an id.
        return manager.find(ApiPath.to("/services", name))
                .filter(service ->
                        service.path("Spec").path("Name").asString("").equals(name));
    }

    /** Every task of a service that the swarm remembers, also of one that was removed: a filter would then be refused. */
    public static List<TaskSnapshot> remembered(EngineReader manager, String id) throws RemoteException, InterruptedException {
        List<TaskSnapshot> sights = new ArrayList<>();
        for (ObjectNode task : manager.list(ApiPath.to("/tasks"))) {
            if (task.path("ServiceID").asString("").equals(id)) {
                sights.add(TaskSnapshot.of(task));
            }
        }
        return sights;
    }

    /** The tasks that were made for the service's present spec. */
    public static List<TaskSnapshot> current(EngineReader manager, String id) throws RemoteException, InterruptedException {
        SortedMap<String, List<String>> filters =
                new TreeMap<>(Map.of("service", List.of(id), "_up-to-date", List.of("true")));
        List<TaskSnapshot> sights = new ArrayList<>();
        for (ObjectNode task : manager.list(ApiPath.to("/tasks").filtered(filters))) {
            sights.add(TaskSnapshot.of(task));
        }
        return sights;
    }
}
