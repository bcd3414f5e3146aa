package io.skep.swarm.engineapi.document;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A service, as a manager reports it. A field that the document does not have is an empty string or zero. */
public record SwarmService(JsonNode json) implements SwarmObject {
    /** The name of the output that holds the ID. */
    public static final String ID = "service_id";

    /** How long Swarm watches a new task if the service does not say. */
    public static final Duration DEFAULT_MONITOR = Duration.ofSeconds(5);

    private static final ApiPath ALL = ApiPath.to("/services");

    /** Returns all services of the swarm, managed or not, except the temporary ones of {@link OneOff} commands. */
    public static List<SwarmService> list(EngineReader manager) throws RemoteException, InterruptedException {
        return listWithOneOffs(manager).stream()
                .filter(service -> !OneOff.is(service))
                .toList();
    }

    public static List<SwarmService> listWithOneOffs(EngineReader manager)
            throws RemoteException, InterruptedException {
        return manager.list(ALL).stream().map(SwarmService::new).toList();
    }

    /** Returns the services with a label, given as {@code KEY} or {@code KEY=VALUE}, or all if that takes no request. */
    static List<SwarmService> listAtLeast(EngineReader manager, String label)
            throws RemoteException, InterruptedException {
        return manager.list(manager.knows(ALL) ? ALL : ALL.withFilters(Map.of("label", List.of(label)))).stream()
                .map(SwarmService::new)
                .toList();
    }

    /** Returns the services of a stack. */
    public static List<SwarmService> ofStack(EngineReader manager, String stack)
            throws RemoteException, InterruptedException {
        return listAtLeast(manager, OwnerLabels.STACK + "=" + stack).stream()
                .filter(service -> service.stack().equals(stack))
                .toList();
    }

    /** Returns the service that has this name, this ID, or an ID with this prefix. */
    public static Optional<SwarmService> find(EngineReader manager, String nameOrId)
            throws RemoteException, InterruptedException {
        return manager.find(ApiPath.to("/services", nameOrId)).map(SwarmService::new);
    }

    /** Returns the service with exactly this name. */
    public static Optional<SwarmService> named(EngineReader manager, String name)
            throws RemoteException, InterruptedException {
        return find(manager, name).filter(service -> service.name().equals(name));
    }

    /** Returns the service with exactly this name, which a step expects to exist. */
    public static SwarmService require(EngineReader manager, String name) throws RemoteException, InterruptedException {
        return named(manager, name)
                .orElseThrow(
                        () -> new RemoteException("Service " + name + " no longer exists", /* retryable= */ false));
    }

    @Override
    public String id() {
        return json.path("ID").asString("");
    }

    @Override
    public String name() {
        return spec().path("Name").asString("");
    }

    @Override
    public JsonNode labels() {
        return spec().path("Labels");
    }

    @Override
    public Entries outputs() {
        return ObjectOutputs.toStored(ID, id(), name());
    }

    public JsonNode spec() {
        return json.path("Spec");
    }

    /** Returns the parts of the spec that a task is created from, without one field of the task template. */
    public JsonNode taskSpecWithout(String field) {
        ObjectNode part = (ObjectNode) spec().deepCopy();
        part.withObjectProperty("TaskTemplate").remove(field);
        return part.retain("TaskTemplate", "EndpointSpec");
    }

    /** Returns the name of the service's stack, or an empty string. */
    public String stack() {
        return labels().path(OwnerLabels.STACK).asString("");
    }

    public TaskTemplate template() {
        return TaskTemplate.of(spec());
    }

    public ServiceMode mode() {
        return ServiceMode.of(spec());
    }

    /** Returns the number of replicas, or empty unless the mode is {@code replicated}. */
    public Optional<Long> replicas() {
        JsonNode replicas = spec().at("/Mode/Replicated/Replicas");
        return replicas.isNumber() ? Optional.of(replicas.asLong()) : Optional.empty();
    }

    /** Returns how many of the replicas are extra ones, which skep has added for drains. */
    public long surgeReplicas() {
        return labels().propertyStream()
                .filter(label -> label.getKey().startsWith(OwnerLabels.SURGE_PREFIX))
                .mapToLong(label -> label.getValue().asLong(0))
                .sum();
    }

    /** Returns how many tasks of a replicated job must complete. */
    public long totalCompletions() {
        return spec().at("/Mode/ReplicatedJob/TotalCompletions").asLong(1);
    }

    /** Returns the number of a job's latest run. */
    public long jobIteration() {
        return json.at("/JobStatus/JobIteration/Index").asLong(0);
    }

    public Optional<Instant> updatedAt() {
        return SwarmTask.time(json.path("UpdatedAt"));
    }

    public String image() {
        return template().image();
    }

    /** Returns the image that a rollback would return to. */
    public String previousImage() {
        return TaskTemplate.of(json.path("PreviousSpec")).image();
    }

    /** Returns the ports that the spec asks for. */
    public List<PortConfig> ports() {
        return PortConfig.listOf(spec().at("/EndpointSpec/Ports"));
    }

    /** Returns the ports with the numbers that Swarm has picked. The list is empty until they are allocated. */
    public List<PortConfig> allocatedPorts() {
        return PortConfig.listOf(json.at("/Endpoint/Ports"));
    }

    /** Returns the service's virtual IPs on a network, each with its prefix length. */
    public List<String> virtualIpsOn(String networkId) {
        return json.at("/Endpoint/VirtualIPs")
                .valueStream()
                .filter(virtualIp -> virtualIp.path("NetworkID").asString("").equals(networkId))
                .map(virtualIp -> virtualIp.path("Addr").asString(""))
                .toList();
    }

    /** Returns the networks on which it has a virtual IP. */
    public List<String> virtualIpNetworkIds() {
        return json.at("/Endpoint/VirtualIPs").findValuesAsString("NetworkID");
    }

    /** Returns {@code stop-first} or {@code start-first}. */
    public String updateOrder() {
        return spec().at("/UpdateConfig/Order").asString("stop-first");
    }

    /** Returns whether an update starts a new task before it stops the old one. */
    public boolean startsFirst() {
        return updateOrder().equals("start-first");
    }

    /** Returns how many tasks an update replaces at once, or 0 for all. */
    public long updateParallelism() {
        return spec().at("/UpdateConfig/Parallelism").asLong(1);
    }

    /** Returns how long Swarm waits after each task of the update or rollback that it carries out, including the last. */
    public Duration rolloutDelay() {
        return Duration.ofNanos(rolloutConfig().path("Delay").asLong(0));
    }

    /** Returns how long Swarm watches the tasks after the last delay, before it calls that rollout complete. */
    public Duration rolloutWatch() {
        Duration monitor = Duration.ofNanos(rolloutConfig().path("Monitor").asLong(DEFAULT_MONITOR.toNanos()));
        return monitor.compareTo(rolloutDelay()) > 0 ? monitor : rolloutDelay().plusSeconds(1);
    }

    private JsonNode rolloutConfig() {
        return spec().path(isRolledBack() ? "RollbackConfig" : "UpdateConfig");
    }

    /** Returns the state of the last rolling update, or an empty string if there was none. */
    public String updateState() {
        return json.at("/UpdateStatus/State").asString("");
    }

    public String updateMessage() {
        return json.at("/UpdateStatus/Message").asString("");
    }

    /** Returns whether the swarm is carrying out an update or a rollback. */
    public boolean isUpdateInProgress() {
        return Set.of("updating", "rollback_started").contains(updateState());
    }

    /** Returns whether the last update is being rolled back or has been, so that the service has its earlier spec. */
    public boolean isRolledBack() {
        return updateState().startsWith("rollback");
    }

    /** Returns whether the last update or rollback was paused, leaving the tasks partly updated. */
    public boolean isUpdatePaused() {
        return Set.of("paused", "rollback_paused").contains(updateState());
    }

    /**
     * Returns whether some tasks may still have an earlier spec. The next update of any kind
     * replaces those tasks.
     */
    public boolean hasUnfinishedUpdate() {
        return isUpdateInProgress() || isUpdatePaused();
    }

    /** Returns whether the last update was paused or rolled back. The swarm keeps that status until the next one. */
    public boolean hasFailedUpdate() {
        return isUpdatePaused() || updateState().equals("rollback_completed");
    }
}
