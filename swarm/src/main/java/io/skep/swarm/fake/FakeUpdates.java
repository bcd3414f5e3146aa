package io.skep.swarm.fake;

import io.skep.swarm.engineapi.document.SwarmTask;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rolls out the updates and rollbacks of a fake swarm's services. Nothing takes time, so an update ends in the round in
 * which it starts, unless a new task finds no node or an old one is slow to stop. Guarded by the lock of the {@link FakeSwarm}.
 *
 * <p>Source: SwarmKit's manager/orchestrator/update/updater.go.
 */
final class FakeUpdates {
    private static final String STATUS = "UpdateStatus";
    private static final String PREVIOUS = "PreviousSpec";
    private static final String PREVIOUS_LOGIN = "PreviousLogin";

    /** Holds the number of slots to update, and of the new tasks that have failed. */
    private static final String PROGRESS = "UpdateProgress";

    /**
     * Marks a task that an update is waiting for. The value is the version of the spec that the
     * update rolls out.
     */
    private static final String AWAITED = "Awaited";

    /** Holds the ID of the old task that a new one waits for. */
    private static final String PREDECESSOR = "Predecessor";

    /** After this time the new task starts, whatever the grace period of the old one. */
    private static final Duration OLD_TASK_TIMEOUT = Duration.ofMinutes(1);

    private final Set<String> delayedServices = new TreeSet<>();
    private final FakeShutdowns shutdowns;
    private final FakeStore store;
    private final FakeTasks tasks;

    FakeUpdates(FakeStore store, FakeTasks tasks, FakeShutdowns shutdowns) {
        this.shutdowns = shutdowns;
        this.store = store;
        this.tasks = tasks;
    }

    /** Gives a service a new spec, which ends the update in progress. Any update runs a job again. */
    static void setSpec(ObjectNode service, JsonNode spec) {
        service.set(PREVIOUS, service.path("Spec"));
        service.set("Spec", spec);
        service.optional(FakeTasks.LOGIN).ifPresent(login -> service.set(PREVIOUS_LOGIN, login));
        service.put(FakeTasks.SPEC_VERSION, service.path(FakeTasks.SPEC_VERSION).asInt(0) + 1);
        service.remove(List.of(STATUS, PROGRESS));
        FakeJobs.startIteration(service);
    }

    /** Exchanges a service's spec with its previous one, and with it the registry credentials. */
    static void rollBack(ObjectNode service, String message) {
        Optional<JsonNode> login = service.optional(PREVIOUS_LOGIN);
        setSpec(service, service.path(PREVIOUS));
        service.remove(FakeTasks.LOGIN);
        login.ifPresent(previous -> service.set(FakeTasks.LOGIN, previous));
        service.putObject(STATUS).put("State", "rollback_started").put("Message", message);
    }

    static boolean isRollingBack(JsonNode service) {
        return stateOf(service).equals("rollback_started");
    }

    /**
     * Updates as many of the slots as it can.
     *
     * @param slots the tasks of each slot, with the newest last
     * @return true if the update failed and was rolled back, so that the service has its previous
     *     spec again
     */
    boolean advance(ObjectNode service, List<List<ObjectNode>> slots) {
        if (stateOf(service).endsWith("paused")) {
            return false;
        }
        JsonNode config = service.path("Spec").path(isRollingBack(service) ? "RollbackConfig" : "UpdateConfig");
        boolean startsFirst = config.path("Order").asString("").equals("start-first");
        // Sort the slots into those whose replacement began in an earlier round, and those that
        // still need one.
        List<Replacement> batch = new ArrayList<>();
        Deque<List<ObjectNode>> outdated = new ArrayDeque<>();
        for (List<ObjectNode> slot : slots) {
            ObjectNode newest = slot.getLast();
            if (newest.path(AWAITED).asInt(-1)
                    == service.path(FakeTasks.SPEC_VERSION).asInt(0)) {
                batch.add(new Replacement(slot.subList(0, slot.size() - 1), newest));
            } else if (slot.size() > 1 || !tasks.isUpToDate(service, newest)) {
                outdated.add(slot);
            }
        }
        if (!outdated.isEmpty() && !service.has(PROGRESS)) {
            service.putObject(PROGRESS).put("Slots", outdated.size());
            if (!service.has(STATUS)) {
                setStatus(service, "updating", "update in progress");
            }
        }
        // Fill the batch and finish what can be finished, until a pass finishes nothing. A
        // parallelism of 0 means no limit.
        int parallelism = config.isObject() ? config.path("Parallelism").asInt(0) : 1;
        int waiting;
        do {
            while (!outdated.isEmpty() && (parallelism == 0 || batch.size() < parallelism)) {
                begin(service, outdated.remove(), startsFirst).ifPresent(batch::add);
            }
            waiting = batch.size();
            Optional<ObjectNode> failed = Optional.empty();
            for (Replacement replacement : List.copyOf(batch)) {
                if (finish(service, replacement, startsFirst)) {
                    batch.remove(replacement);
                    if (FakeTasks.hasEnded(replacement.task()) && exceedsFailureRatio(service, config)) {
                        failed = Optional.of(replacement.task());
                    }
                }
            }
            if (failed.isPresent() && !config.path("FailureAction").asString("").equals("continue")) {
                return giveUp(service, config, failed.get());
            }
        } while (batch.size() < waiting);
        if (batch.isEmpty() && isRollingBack(service)) {
            setStatus(service, "rollback_completed", "rollback completed");
        } else if (batch.isEmpty() && stateOf(service).equals("updating")) {
            setStatus(service, "completed", "update completed");
        }
        return false;
    }

    /** Returns whether a new task may not start yet. Its service is then among those of {@link #pollDelayed}. */
    boolean waitsForPredecessor(JsonNode task) {
        boolean waits = FakeTasks.isWanted(task)
                && store.findById("tasks", task.path(PREDECESSOR).asString(""))
                        .filter(old -> shutdowns.isStoppingForLessThan(new SwarmTask(old), OLD_TASK_TIMEOUT))
                        .isPresent();
        if (waits) {
            delayedServices.add(FakeTasks.serviceOf(task));
        }
        return waits;
    }

    /** Returns the services in which the mere passing of time may start a task. */
    List<String> pollDelayed() {
        List<String> services = List.copyOf(delayedServices);
        delayedServices.clear();
        return services;
    }

    /** The old tasks of a slot, and the new task that replaces them. */
    private record Replacement(List<ObjectNode> old, ObjectNode task) {}

    /**
     * Creates a slot's new task, unless it has one. The scheduler sees that task while the old one still holds its ports
     * and reservations, whatever the order.
     */
    private Optional<Replacement> begin(JsonNode service, List<ObjectNode> slot, boolean startsFirst) {
        Optional<ObjectNode> current = slot.stream()
                .filter(task -> FakeTasks.isWanted(task) && tasks.isUpToDate(service, task))
                .findFirst();
        if (current.isPresent()) {
            slot.stream().filter(task -> !task.equals(current.get())).forEach(tasks::stop);
            return Optional.empty();
        }
        ObjectNode first = slot.getFirst();
        ObjectNode task = tasks.create(
                service, FakeTasks.slotOf(first), FakeTasks.isGlobal(service) ? FakeTasks.nodeOf(first) : "");
        task.put(AWAITED, service.path(FakeTasks.SPEC_VERSION).asInt(0));
        if (!startsFirst) {
            slot.forEach(old -> tasks.desire(old, "shutdown"));
            task.put(PREDECESSOR, FakeStore.idOf(slot.getLast()));
        }
        tasks.place(task);
        return Optional.of(new Replacement(slot, task));
    }

    /** Starts a slot's new task. Returns false if it has no node yet, or waits for its health check. */
    private boolean finish(JsonNode service, Replacement replacement, boolean startsFirst) {
        ObjectNode task = replacement.task();
        replacement.old().forEach(tasks::settle);
        if (waitsForPredecessor(task)) {
            tasks.desire(task, "ready");
            return false;
        }
        tasks.start(task);
        if (FakeTasks.awaitsNode(task) || FakeTasks.state(task).equals("starting")) {
            return false;
        }
        task.remove(AWAITED);
        store.save("tasks", task);
        if (startsFirst && hasRun(task)) {
            replacement.old().forEach(tasks::stop);
        }
        if (FakeTasks.hasEnded(task)) {
            tasks.restart(service, task);
        }
        return true;
    }

    /**
     * Returns whether a task has reached the state "running". A program that exits at once was
     * "running" for a moment, unless the task was rejected or the swarm waited for its health
     * check.
     */
    private static boolean hasRun(JsonNode task) {
        String check = task.at("/Spec/ContainerSpec/Healthcheck/Test/0").asString("NONE");
        return FakeTasks.isRunning(task) || (!FakeTasks.state(task).equals("rejected") && check.equals("NONE"));
    }

    /**
     * Counts one more failed task, and returns whether the update has now exceeded its failure
     * ratio.
     */
    private static boolean exceedsFailureRatio(ObjectNode service, JsonNode config) {
        ObjectNode progress = service.withObjectProperty(PROGRESS);
        int failures = progress.path("Failures").asInt(0) + 1;
        progress.put("Failures", failures);
        return (float) failures / progress.path("Slots").asInt(1)
                > (float) config.path("MaxFailureRatio").asDouble(0);
    }

    /**
     * Pauses the update or starts a rollback, according to the failure action. Returns true for a
     * rollback.
     */
    private boolean giveUp(ObjectNode service, JsonNode config, JsonNode failed) {
        String cause = " due to failure or early termination of task " + FakeStore.idOf(failed);
        boolean rollsBack = config.path("FailureAction").asString("").equals("rollback");
        if (isRollingBack(service)) {
            setStatus(service, "rollback_paused", (rollsBack ? "rollback" : "update") + " paused" + cause);
        } else if (rollsBack && service.has(PREVIOUS)) {
            store.update("services", FakeStore.idOf(service), stored -> {
                rollBack(stored, "update rolled back" + cause);
                stored.remove(PREVIOUS);
            });
            return true;
        } else {
            setStatus(service, "paused", "update paused" + cause);
        }
        return false;
    }

    private void setStatus(JsonNode service, String state, String message) {
        store.update(
                "services",
                FakeStore.idOf(service),
                stored -> stored.putObject(STATUS).put("State", state).put("Message", message));
    }

    private static String stateOf(JsonNode service) {
        return service.path(STATUS).path("State").asString("");
    }
}
