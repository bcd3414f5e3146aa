package io.skep.swarm.logs;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.task.TaskInfo;
import io.skep.swarm.task.TaskListing;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resolves task IDs to names such as {@code web.2@delta}. An unknown ID triggers one query to the manager, and the
 * result is cached.
 */
final class TaskNames {

    private final ReadContext context;
    private final EngineReader manager;
    private final Map<String, String> names = new ConcurrentHashMap<>();

    TaskNames(ReadContext context, EngineReader manager) {
        this.context = context;
        this.manager = manager;
    }

    /** Returns the task's name, or its ID if the manager no longer knows the task. */
    String nameOf(String id) {
        if (!names.containsKey(id)) {
            refresh();
        }
        return names.computeIfAbsent(id, unknown -> unknown);
    }

    private void refresh() {
        try {
            for (TaskInfo task : TaskListing.read(context, manager).tasks()) {
                names.put(task.id(), task.name() + "@" + task.hostName());
            }
        } catch (RemoteException e) {
            // A line labeled with an ID is better than no line. The next unknown task triggers another query.
            System.getLogger(TaskNames.class.getName()).log(System.Logger.Level.DEBUG, "Failed to list task names", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
