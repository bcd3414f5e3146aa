package io.skep.swarm.engineapi.document;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.Wording;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A task, as a manager reports it. A field that the document does not have is an empty string or zero.
 *
 * @param cause empty unless {@code TaskCauses} has found one
 */
public record SwarmTask(JsonNode json, Optional<TaskCause> cause) {

    private static final ApiPath ALL = ApiPath.to("/tasks");

    public SwarmTask(JsonNode json) {
        this(json, Optional.empty());
    }

    /** Returns all tasks of the swarm, including their history. */
    public static List<SwarmTask> list(EngineReader manager) throws RemoteException, InterruptedException {
        return list(manager, ALL);
    }

    /** Returns all tasks of a service that exists, including its history. */
    public static List<SwarmTask> ofService(EngineReader manager, String serviceId)
            throws RemoteException, InterruptedException {
        return matching(manager, Map.of("service", List.of(serviceId)));
    }

    /** Returns all tasks of a node that exists, including its history. */
    public static List<SwarmTask> onNode(EngineReader manager, String nodeId)
            throws RemoteException, InterruptedException {
        return matching(manager, Map.of("node", List.of(nodeId)));
    }

    /** Returns at least the tasks of these services, in one request at most. */
    public static List<SwarmTask> ofServices(EngineReader manager, List<SwarmService> services)
            throws RemoteException, InterruptedException {
        if (services.isEmpty()) {
            return List.of();
        }
        return services.size() > 1 || manager.knows(ALL)
                ? list(manager)
                : ofService(manager, services.getFirst().id());
    }

    /** Returns the tasks that were created for a service's current spec. */
    public static List<SwarmTask> upToDate(EngineReader manager, String serviceId)
            throws RemoteException, InterruptedException {
        return matching(manager, Map.of("service", List.of(serviceId), "_up-to-date", List.of("true")));
    }

    /** Returns the tasks that match filters of the Engine API. */
    public static List<SwarmTask> matching(EngineReader manager, Map<String, List<String>> filters)
            throws RemoteException, InterruptedException {
        return list(manager, ALL.withFilters(new TreeMap<>(filters)));
    }

    private static List<SwarmTask> list(EngineReader manager, ApiPath path)
            throws RemoteException, InterruptedException {
        return manager.list(path).stream().map(SwarmTask::new).toList();
    }

    public String id() {
        return json.path("ID").asString("");
    }

    public String serviceId() {
        return json.path("ServiceID").asString("");
    }

    /** Returns the ID of the task's node, or an empty string if it has none yet. */
    public String nodeId() {
        return json.path("NodeID").asString("");
    }

    /** Returns the slot number, which is 0 for a task of a global service. */
    public long slotNumber() {
        return json.path("Slot").asLong(0);
    }

    /** Returns whether the task belongs to a global service, and not to a job. */
    public boolean isGlobal() {
        return slotNumber() == 0 && jobIteration().isEmpty() && !serviceId().isEmpty();
    }

    /** Returns the slot number, or the node ID if there is none. Tasks with the same slot replace one another. */
    public String slot() {
        return slotNumber() > 0 ? Long.toString(slotNumber()) : nodeId();
    }

    /**
     * Like {@link #slot()}, but also correct for a replicated job. The slots of such a job start at
     * 0, and the API omits the field for slot 0.
     */
    public String slot(boolean ofReplicatedJob) {
        return ofReplicatedJob && !json.has("Slot") ? "0" : slot();
    }

    /** Returns the current state: {@code new pending ... running complete failed rejected shutdown}. */
    public String state() {
        return json.path("Status").path("State").asString("");
    }

    public String desiredState() {
        return json.path("DesiredState").asString("");
    }

    /** Returns the engine's error message. */
    public String error() {
        return json.path("Status").path("Err").asString("");
    }

    /** Returns the best explanation of the task's state that is known, or an empty string if it needs none. */
    public String reason() {
        return cause.map(TaskCause::describe)
                .orElseGet(() -> isComplete() && hasEndedUnexpectedly()
                        ? "exited with status 0, by itself or because it failed its health check"
                        : error());
    }

    /**
     * Returns whether the task failed, or completed although it must keep running. Swarm reports an unhealthy task as
     * complete, with no error, if its program exits cleanly on SIGTERM.
     */
    public boolean hasEndedUnexpectedly() {
        boolean mustKeepRunning = !desiredState().equals("complete")
                && jobIteration().isEmpty()
                && template().restartCondition().equals("any");
        return state().equals("failed") || (mustKeepRunning && isComplete());
    }

    /** Returns whether the task is wanted, and the managers have not yet given it its addresses. */
    public boolean awaitsAllocation() {
        return state().equals("new") && !isUnwanted();
    }

    /** Returns whether the task is running and healthy, whatever its desired state. */
    public boolean isRunning() {
        return state().equals("running");
    }

    /** Returns whether the desired state is {@code running}. */
    public boolean shouldRun() {
        return desiredState().equals("running");
    }

    /** Returns whether the task is running and is meant to keep running. */
    public boolean runsAsDesired() {
        return isRunning() && shouldRun();
    }

    /** Returns whether the task exited with status 0. */
    public boolean isComplete() {
        return state().equals("complete");
    }

    /** Returns whether the task failed or was rejected. */
    public boolean hasFailed() {
        return Set.of("failed", "rejected").contains(state());
    }

    /** Returns whether the task has ended, or its node has been given up on. */
    public boolean hasEnded() {
        return Set.of("complete", "shutdown", "failed", "rejected", "remove", "orphaned")
                .contains(state());
    }

    /** Returns whether the swarm wants the task shut down or removed. */
    public boolean isUnwanted() {
        return Set.of("shutdown", "remove").contains(desiredState());
    }

    /** Returns whether the task is waiting for a node and the swarm has reported why. */
    public boolean isUnschedulable() {
        return Set.of("new", "pending").contains(state()) && !error().isEmpty();
    }

    /** Returns whether the task has a node and should run, but the node has not begun to prepare it. */
    public boolean awaitsItsNode() {
        return shouldRun() && isUntouchedByItsNode();
    }

    public boolean isUntouchedByItsNode() {
        return Set.of("assigned", "accepted").contains(state());
    }

    /** Returns whether the task has been told to stop, still runs, and has a long grace period to do so. */
    public boolean isStoppingSlowly() {
        return isRunning()
                && isUnwanted()
                && TaskTemplate.isLongGracePeriod(template().stopGracePeriod());
    }

    /** Returns whether the task has a node and is wanted, but has no running container yet. */
    public boolean isAboutToStart() {
        return !isUnwanted()
                && Set.of("assigned", "accepted", "preparing", "ready").contains(state());
    }

    /** Returns the task's name for messages, such as {@code redis.2}, given the name of its service. */
    public String nameIn(String service) {
        return slotNumber() > 0 ? service + "." + slotNumber() : service;
    }

    public Optional<Instant> updatedAt() {
        return time(json.path("UpdatedAt"));
    }

    public Optional<Instant> createdAt() {
        return time(json.path("CreatedAt"));
    }

    /** Returns when the task entered its current state. */
    public Optional<Instant> since() {
        return time(json.path("Status").path("Timestamp"));
    }

    /** Returns the time from the task's creation to its current state. */
    public Duration lifetime() {
        return createdAt()
                .flatMap(start -> since().map(end -> Duration.between(start, end)))
                .orElse(Duration.ZERO);
    }

    /** Returns the index of the last change to the task, which orders the changes of a swarm. */
    public long version() {
        return json.path("Version").path("Index").asLong(0);
    }

    /** Returns the run of the job that the task belongs to, or empty if its service is not a job. */
    public Optional<Long> jobIteration() {
        return json.has("JobIteration")
                ? Optional.of(json.at("/JobIteration/Index").asLong(0))
                : Optional.empty();
    }

    /** Returns the task template that the task was created from. */
    public TaskTemplate template() {
        return new TaskTemplate(json.path("Spec"));
    }

    /** Returns the ports that the task has published on its node. */
    public List<PortConfig> ports() {
        return PortConfig.listOf(json.at("/Status/PortStatus/Ports"));
    }

    public String containerId() {
        return json.at("/Status/ContainerStatus/ContainerID").asString("");
    }

    /** Returns the ID of the standalone container that this task attaches to a network, or an empty string for any other task. */
    public String attachedContainerId() {
        return json.at("/Spec/NetworkAttachmentSpec/ContainerID").asString("");
    }

    /** Returns the host PID of the container's main process. */
    public long pid() {
        return json.at("/Status/ContainerStatus/PID").asLong(0);
    }

    /** Returns the task's addresses on a network, each with its prefix length. */
    public List<String> addressesOn(String networkId) {
        return json.path("NetworksAttachments")
                .valueStream()
                .filter(attachment -> attachment.at("/Network/ID").asString("").equals(networkId))
                .flatMap(attachment -> ObservedValues.texts(attachment.path("Addresses")).stream())
                .toList();
    }

    public List<String> attachedNetworkIds() {
        return json.path("NetworksAttachments")
                .valueStream()
                .map(attachment -> attachment.at("/Network/ID").asString(""))
                .toList();
    }

    /** Returns the states of tasks as a clause for messages. */
    public static String describe(List<SwarmTask> tasks) {
        return tasks.stream()
                .collect(Collectors.groupingBy(SwarmTask::state, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(state -> Wording.count(state.getValue(), "task") + " in the state " + state.getKey())
                .collect(Collectors.joining(", ", "the managers list ", ""));
    }

    static Optional<Instant> time(JsonNode text) {
        try {
            return text.isString() ? Optional.of(Instant.parse(text.asString())) : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
