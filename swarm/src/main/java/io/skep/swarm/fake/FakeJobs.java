package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.ServiceMode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the jobs of a fake swarm. The swarm looks at a job only when it is created or updated, when one of its tasks
 * ends, and when a new leader takes over. So a job whose last attempt has failed stays as it is, whatever happens to the
 * nodes. Guarded by the lock of the {@link FakeSwarm}.
 *
 * <p>Source: SwarmKit's manager/orchestrator/jobs.
 */
final class FakeJobs {

    /** Marks a job that the swarm has yet to look at. */
    private static final String DUE = "JobDue";

    private final FakeStore store;
    private final FakeTasks tasks;

    FakeJobs(FakeStore store, FakeTasks tasks) {
        this.store = store;
        this.tasks = tasks;
    }

    /** Starts the first or the next run of a job. Does nothing for another service. */
    static void startIteration(ObjectNode service) {
        if (ServiceMode.of(service.path("Spec")).isJob()) {
            int next = service.has("ID") ? indexOf(iterationOf(service)) + 1 : 0;
            ObjectNode iteration = service.putObject("JobStatus").putObject("JobIteration");
            if (next > 0) {
                iteration.put("Index", next);
            }
            markDue(service);
        }
    }

    static ObjectNode markDue(ObjectNode job) {
        return job.put(DUE, true);
    }

    /** Returns a job's present iteration. As in the Engine API, the first one has no {@code Index}. */
    static ObjectNode iterationOf(JsonNode job) {
        return job.at("/JobStatus/JobIteration") instanceof ObjectNode iteration ? iteration : EngineJson.object();
    }

    /** Runs a job's tasks for as long as they complete. Those that follow a failure start in the next round. */
    void reconcile(ObjectNode job) {
        if (job.remove(DUE) != null) {
            store.save("services", job);
            orchestrate(job);
        } else if (tasksOf(job).stream().anyMatch(FakeJobs::needsRestart)) {
            orchestrate(job);
        }
        boolean proceed = true;
        while (proceed) {
            List<ObjectNode> ended = tasksOf(job).stream().filter(tasks::start).toList();
            // Each task that ends is an event. A later one finds the slots empty that the first has given up on.
            ended.stream().limit(2).forEach(_ -> orchestrate(job));
            proceed = !ended.isEmpty() && ended.stream().allMatch(FakeTasks::isComplete);
        }
        tasksOf(job).stream()
                .filter(task -> !FakeTasks.isComplete(task))
                .collect(Collectors.groupingBy(task -> slotOf(job, task)))
                .values()
                .forEach(slot -> tasks.trimHistory(job, slot));
    }

    private void orchestrate(ObjectNode job) {
        boolean global = FakeTasks.isGlobal(job);
        store.tasksOf(FakeStore.idOf(job)).stream()
                .filter(task -> !isCurrent(job, task) && (global || !FakeTasks.hasEnded(task)))
                .forEach(tasks::remove);
        List<ObjectNode> wanted =
                tasksOf(job).stream().filter(FakeTasks::isWanted).toList();
        Set<String> filled = wanted.stream().map(task -> slotOf(job, task)).collect(Collectors.toSet());
        if (global) {
            for (ObjectNode node : store.list("nodes")) {
                String nodeId = FakeStore.idOf(node);
                if (!FakeOrchestrator.keepsTasks(node)) {
                    wanted.stream()
                            .filter(task -> FakeTasks.nodeOf(task).equals(nodeId) && !FakeTasks.hasEnded(task))
                            .forEach(tasks::stop);
                } else if (!filled.contains(nodeId) && FakeOrchestrator.takesGlobalTask(job, node)) {
                    tasks.create(job, 0, nodeId);
                }
            }
        } else {
            addTasks(job, wanted, filled);
        }
        wanted.stream().filter(FakeJobs::needsRestart).forEach(task -> tasks.restart(job, task));
    }

    /** Fills the lowest free slots, which count from 0. A slot that has used up its attempts gets one more. */
    private void addTasks(JsonNode job, List<ObjectNode> wanted, Set<String> filled) {
        JsonNode mode = job.at("/Spec/Mode/ReplicatedJob");
        long concurrent = mode.path("MaxConcurrent").asLong(1);
        long unfinished =
                wanted.stream().filter(task -> !FakeTasks.isComplete(task)).count();
        long missing =
                Math.min(concurrent - unfinished, mode.path("TotalCompletions").asLong(concurrent) - wanted.size());
        List<ObjectNode> givenUp =
                tasksOf(job).stream().filter(task -> !FakeTasks.isWanted(task)).toList();
        for (int slot = 0; missing > 0; slot++) {
            if (!filled.contains(Integer.toString(slot))) {
                ObjectNode task = tasks.create(job, slot, "");
                givenUp.stream()
                        .filter(earlier -> FakeTasks.slotOf(earlier) == FakeTasks.slotOf(task))
                        .forEach(earlier -> task.put(
                                FakeTasks.RESTARTS,
                                earlier.path(FakeTasks.RESTARTS).asInt(0)));
                missing--;
            }
        }
    }

    private static boolean needsRestart(JsonNode task) {
        return FakeTasks.isWanted(task) && FakeTasks.hasEnded(task) && !FakeTasks.isComplete(task);
    }

    /** Returns the tasks of the present iteration, oldest first. */
    private List<ObjectNode> tasksOf(JsonNode job) {
        return store.tasksOf(FakeStore.idOf(job)).stream()
                .filter(task -> isCurrent(job, task))
                .toList();
    }

    private static boolean isCurrent(JsonNode job, JsonNode task) {
        return indexOf(task.path("JobIteration")) == indexOf(iterationOf(job));
    }

    private static int indexOf(JsonNode iteration) {
        return iteration.path("Index").asInt(0);
    }

    private static String slotOf(JsonNode job, JsonNode task) {
        return FakeTasks.isGlobal(job) ? FakeTasks.nodeOf(task) : Integer.toString(FakeTasks.slotOf(task));
    }
}
