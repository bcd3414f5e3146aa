package io.skep.swarm.service.spec;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The latest run of a job. Every update of a job starts a new run, even one that changes nothing, and the tasks of
 * earlier runs do not count toward it.
 */
public record JobRun(List<SwarmTask> tasks, boolean global) {

    public JobRun {
        tasks = List.copyOf(tasks);
    }

    public static JobRun read(EngineReader manager, SwarmService job) throws RemoteException, InterruptedException {
        boolean global = job.mode().isGlobal();
        return new JobRun(
                SwarmTask.ofService(manager, job.id()).stream()
                        .filter(task -> task.jobIteration().orElse(0L) == job.jobIteration())
                        .toList(),
                global);
    }

    /** Returns whether a service is a job whose latest run {@linkplain #hasFailed has failed}. */
    public static boolean isFailedJob(EngineReader manager, SwarmService service)
            throws RemoteException, InterruptedException {
        return service.mode().isJob() && read(manager, service).hasFailed();
    }

    /**
     * Returns whether the swarm has given up on this run. The swarm shuts a failed task down and creates its successor
     * in one transaction, so a run that is between two attempts never looks as if it had ended.
     */
    public boolean hasFailed() {
        Set<String> completedSlots = tasks.stream()
                .filter(SwarmTask::isComplete)
                .map(task -> task.slot(!global))
                .collect(Collectors.toSet());
        List<SwarmTask> others = tasks.stream()
                .filter(task -> !completedSlots.contains(task.slot(!global)))
                .toList();
        // A global job does not need the task of a node that was drained or lost.
        return others.stream().allMatch(task -> task.desiredState().equals("shutdown"))
                && others.stream().anyMatch(task -> task.hasFailed() || !global);
    }
}
