package io.skep.swarm.service.spec;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The latest run of a job. Every update of a job starts a new run, even one that changes nothing, and the tasks of
 * earlier runs do not count toward it.
 */
public record JobRun(List<TaskSnapshot> tasks, boolean global) {

    public JobRun {
        tasks = List.copyOf(tasks);
    }

    public static JobRun read(EngineReader manager, JsonNode job) throws RemoteException, InterruptedException {
        long run = job.at("/JobStatus/JobIteration/Index").asLong(0);
        boolean global = job.at("/Spec/Mode").has("GlobalJob");
        Map<String, List<String>> filters =
                Map.of("service", List.of(job.path("ID").asString("")));
        List<TaskSnapshot> tasks = new ArrayList<>();
        for (ObjectNode task : manager.list(ApiPath.to("/tasks").withFilters(filters))) {
            if (task.at("/JobIteration/Index").asLong(0) == run) {
                // The slots of a replicated job start at 0, which the API leaves out.
                TaskSnapshot snapshot = TaskSnapshot.of(task);
                tasks.add(global || task.has("Slot") ? snapshot : snapshot.inSlot("0"));
            }
        }
        return new JobRun(tasks, global);
    }

    /** Returns whether a service is a job whose latest run {@linkplain #hasFailed has failed}. */
    public static boolean isFailedJob(EngineReader manager, JsonNode service)
            throws RemoteException, InterruptedException {
        return ModeMapper.isJob(service.path("Spec")) && read(manager, service).hasFailed();
    }

    /**
     * Returns whether the swarm has given up on this run. The swarm shuts a failed task down and creates its successor
     * in one transaction, so a run that is between two attempts never looks as if it had ended.
     */
    public boolean hasFailed() {
        Set<String> completedSlots = tasks.stream()
                .filter(task -> task.state().equals("complete"))
                .map(TaskSnapshot::slot)
                .collect(Collectors.toSet());
        List<TaskSnapshot> others = tasks.stream()
                .filter(task -> !completedSlots.contains(task.slot()))
                .toList();
        // A global job does not need the task of a node that was drained or lost.
        return others.stream().allMatch(task -> task.desiredState().equals("shutdown"))
                && others.stream().anyMatch(task -> task.hasFailed() || !global);
    }
}
