package io.skep.swarm.logs;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.task.TaskInfo;
import io.skep.swarm.task.TaskListing;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What tasks are called: {@code web.2@delta}. One that is not known yet is asked for, once. */
final class TaskNames {

    private final ReadContext window;
    private final EngineReader manager;
    private final Map<String, String> names = new ConcurrentHashMap<>();

    TaskNames(ReadContext window, EngineReader manager) {
        this.window = window;
        this.manager = manager;
    }

    /** Its name; its id where no manager knows it any more. */
    String of(String id) {
        if (!names.containsKey(id)) {
            learn();
        }
        return names.computeIfAbsent(id, unknown -> unknown);
    }

    private void learn() {
        try {
            for (TaskInfo task : TaskListing.of(window, manager).tasks()) {
                names.put(task.id(), task.name() + "@" + task.where());
            }
        } catch (RemoteException silent) {
            // A line without a good name is better than none; the next task that is not known asks again.
            System.getLogger(TaskNames.class.getName()).log(System.Logger.Level.DEBUG, "names of tasks", silent);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
