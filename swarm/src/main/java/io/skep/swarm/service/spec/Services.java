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

/** Reads services and their tasks through a manager. */
public final class Services {

    private Services() {}

    /** Returns the service with exactly this name, if it exists. */
    public static Optional<ObjectNode> find(EngineReader manager, String name)
            throws RemoteException, InterruptedException {
        // The engine also matches ID prefixes.
        return manager.find(ApiPath.to("/services", name))
                .filter(service ->
                        service.path("Spec").path("Name").asString("").equals(name));
    }

    /**
     * Returns all tasks of a service, including its history. They are found by the prefix of their names, because the
     * engine rejects a filter on a service that was removed.
     */
    public static List<TaskSnapshot> allTasks(EngineReader manager, String name, String id)
            throws RemoteException, InterruptedException {
        List<TaskSnapshot> tasks = new ArrayList<>();
        for (ObjectNode task : manager.list(ApiPath.to("/tasks").withFilters(Map.of("name", List.of(name + "."))))) {
            if (task.path("ServiceID").asString("").equals(id)) {
                tasks.add(TaskSnapshot.of(task));
            }
        }
        return tasks;
    }

    /** Returns the tasks that were created for the service's current spec. */
    public static List<TaskSnapshot> currentTasks(EngineReader manager, String id)
            throws RemoteException, InterruptedException {
        SortedMap<String, List<String>> filters =
                new TreeMap<>(Map.of("service", List.of(id), "_up-to-date", List.of("true")));
        List<TaskSnapshot> tasks = new ArrayList<>();
        for (ObjectNode task : manager.list(ApiPath.to("/tasks").withFilters(filters))) {
            tasks.add(TaskSnapshot.of(task));
        }
        return tasks;
    }
}
