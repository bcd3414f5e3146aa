package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ModeMapper;
import io.skep.swarm.service.spec.TaskSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reconciles the tasks of a fake swarm with its services, one round per call. Guarded by the lock of the {@link
 * FakeSwarm}.
 */
final class FakeTasks {

    /** The process ID that every fake task reports. */
    private static final long TASK_PID = 4711;

    /** Docker's default for how many tasks a slot keeps, the current one included. */
    private static final int TASK_HISTORY_LIMIT = 5;

    /** Marks a task that stopped under the restart condition "none": its slot stays empty until the service is updated. */
    private static final String NOT_RESTARTED = "not restarted";

    private static final String ENDPOINT = "EndpointSpec";

    private final FakeStore store;
    private final FakeLogs logs;
    private final Map<String, FakeEngine> engines;
    private final Map<String, String> crashOutputByImage = new HashMap<>();
    private final Set<String> missingImages = new HashSet<>();

    /** The services with a task that has no node, which any task that ends may make room for. */
    private final Set<String> waiting = new TreeSet<>();

    private String preferredNodeId = "";

    FakeTasks(FakeStore store, FakeLogs logs, Map<String, FakeEngine> engines) {
        this.engines = engines;
        this.logs = logs;
        this.store = store;
    }

    void markImageMissing(String image) {
        missingImages.add(image);
    }

    void markImageCrashing(String image, String lastLogLine) {
        crashOutputByImage.put(image, lastLogLine);
    }

    void markImageAvailable(String image) {
        missingImages.remove(image);
    }

    void preferNode(String nodeId) {
        preferredNodeId = nodeId;
    }

    boolean isNetworkInUse(String networkId) {
        return store.list("tasks").stream()
                .filter(task -> state(task).equals("running"))
                .anyMatch(task -> EngineJson.write(task.path("Spec")).contains(networkId));
    }

    boolean matches(JsonNode object, JsonNode filters) {
        return filters.properties().stream().allMatch(filter -> {
            List<String> accepted = new ArrayList<>();
            filter.getValue().forEach(value -> accepted.add(value.asString("")));
            return switch (filter.getKey()) {
                case "node" -> accepted.contains(object.path("NodeID").asString(""));
                case "service" -> accepted.contains(object.path("ServiceID").asString(""));
                case "role" ->
                    accepted.contains(object.path("Spec").path("Role").asString(""));
                // A manager matches networks by their full names, regardless of what the API reference says.
                case "name" -> accepted.contains(object.path("Name").asString(""));
                case "label" -> accepted.stream().allMatch(label -> hasLabel(object.path("Labels"), label));
                case "_up-to-date" -> isUpToDate(object);
                default ->
                    throw new IllegalArgumentException(
                            "the fake engine does not support the filter " + filter.getKey());
            };
        });
    }

    private static boolean hasLabel(JsonNode labels, String label) {
        String[] keyAndValue = label.split("=", 2);
        return labels.path(keyAndValue[0]).asString("").equals(keyAndValue[1]);
    }

    /** Reconciles all services, or only those that have changed or whose tasks have. */
    void reconcile(boolean all) {
        SortedSet<String> changed = store.pollChangedServices();
        if (all) {
            store.list("services").forEach(service -> changed.add(FakeStore.idOf(service)));
        }
        if (changed.isEmpty()) {
            return;
        }
        for (String id : changed) {
            store.findById("services", id)
                    .ifPresentOrElse(
                            this::reconcileService,
                            () -> store.tasksOf(id).forEach(task -> store.remove("tasks", FakeStore.idOf(task))));
        }
        // The tasks that stopped in this round have released their ports and reservations by now.
        List<String> retried = List.copyOf(waiting);
        waiting.clear();
        retried.forEach(id -> store.findById("services", id).ifPresent(this::reconcileService));
    }

    /** Stops the tasks on a node whose engine restarts. */
    void stopOn(String nodeId) {
        store.list("tasks").stream()
                .filter(task -> isRunning(task) && nodeOf(task).equals(nodeId))
                .forEach(this::lose);
    }

    private void reconcileService(ObjectNode service) {
        JsonNode mode = service.path("Spec").path("Mode");
        boolean global = mode.has("Global") || mode.has("GlobalJob");
        FakeScheduler scheduler = new FakeScheduler(store, service);
        Placement placement = Placement.of(service.path("Spec"));
        Map<Slot, List<ObjectNode>> slots = new LinkedHashMap<>();
        for (ObjectNode task : store.tasksOf(FakeStore.idOf(service))) {
            if (isRunning(task) && !keeps(nodeOf(task), placement)) {
                scheduler.retire(task);
                lose(task);
            }
            slots.computeIfAbsent(
                            new Slot(task.path("Slot").asInt(0), global ? nodeOf(task) : ""), _ -> new ArrayList<>())
                    .add(task);
        }
        int replicas = mode.path("ReplicatedJob")
                .path("TotalCompletions")
                .asInt(mode.path("Replicated").path("Replicas").asInt(1));
        Set<Slot> wanted = new LinkedHashSet<>(
                global
                        ? scheduler.eligibleNodeIds().stream()
                                .map(node -> new Slot(0, node))
                                .toList()
                        : IntStream.rangeClosed(1, replicas)
                                .mapToObj(number -> new Slot(number, ""))
                                .toList());
        slots.forEach((slot, tasks) -> tasks.stream()
                .filter(task -> !wanted.contains(slot) && isWanted(task))
                // A paused node keeps the task of a global service.
                .filter(task -> !global || awaitsNode(task))
                .forEach(task -> stop(task, scheduler)));
        wanted.forEach(slot -> fill(service, slot, slots.getOrDefault(slot, List.of()), scheduler));
    }

    /** The place of a task: a number in a replicated service, or a node in a global one. */
    private record Slot(int number, String nodeId) {}

    /** Gives a slot an up-to-date task, and stops its outdated ones in the order that the service asks for. */
    private void fill(ObjectNode service, Slot slot, List<ObjectNode> tasks, FakeScheduler scheduler) {
        boolean startsFirst =
                service.at("/Spec/UpdateConfig/Order").asString("").equals("start-first");
        List<ObjectNode> outdated = tasks.stream()
                .filter(task -> isWanted(task) && !isUpToDate(task))
                .toList();
        outdated.stream().filter(task -> !startsFirst || !isRunning(task)).forEach(task -> stop(task, scheduler));
        Optional<ObjectNode> current = tasks.stream()
                .filter(task -> !desiredState(task).equals("shutdown")
                        || task.at("/Status/Message").asString("").equals(NOT_RESTARTED))
                .filter(this::isUpToDate)
                .findFirst();
        ObjectNode task = current.orElseGet(() -> create(service, slot, tasks));
        if (current.isEmpty() || awaitsNode(task)) {
            Optional<String> node = slot.nodeId().isEmpty()
                    ? scheduler.choose(slot.number(), preferredNodeId)
                    : store.findById("nodes", slot.nodeId())
                            .filter(scheduler::fits)
                            .map(FakeStore::idOf);
            if (node.isEmpty()) {
                setStatus(task, "pending", "running", scheduler.explain(slot.nodeId()));
                waiting.add(FakeStore.idOf(service));
                return;
            }
            start(service, task.put("NodeID", node.get()));
            if (isRunning(task)) {
                scheduler.add(task);
            }
        }
        outdated.stream().filter(FakeTasks::isWanted).forEach(old -> stop(old, scheduler));
    }

    /**
     * Adds a task to a slot, and removes the slot's oldest ones. Otherwise a service whose tasks keep failing would make
     * every request slower than the last.
     */
    private ObjectNode create(ObjectNode service, Slot slot, List<ObjectNode> earlier) {
        earlier.reversed().stream()
                .filter(task -> desiredState(task).equals("shutdown"))
                .skip(TASK_HISTORY_LIMIT - 1)
                .forEach(task -> store.remove("tasks", FakeStore.idOf(task)));
        ObjectNode task = EngineJson.object()
                .put("ServiceID", FakeStore.idOf(service))
                .put("Slot", slot.number())
                .put("NodeID", slot.nodeId());
        task.set("Spec", service.path("Spec").path("TaskTemplate").deepCopy());
        // The swarm keeps this with each task too, although its API does not show it.
        task.set(
                ENDPOINT,
                service.path("Spec").path(ENDPOINT) instanceof ObjectNode endpoint
                        ? endpoint.deepCopy()
                        : EngineJson.object());
        store.add("tasks", "task", task);
        return task;
    }

    private void start(ObjectNode service, ObjectNode task) {
        String image = task.at("/Spec/ContainerSpec/Image").asString("");
        if (missingImages.contains(image) || isBuiltButNotLoaded(image, nodeOf(task))) {
            setStatus(task, "rejected", "shutdown", "No such image: " + image);
        } else if (crashOutputByImage.containsKey(image)) {
            logs.append(FakeStore.idOf(task), 2, crashOutputByImage.get(image) + "\n");
            setStatus(task, "failed", "shutdown", "task: non-zero exit (1)");
        } else if (ModeMapper.isJob(service.path("Spec"))) {
            setStatus(task, "complete", "complete", "");
        } else {
            setStatus(task, "running", "running", "");
        }
    }

    private void stop(ObjectNode task, FakeScheduler scheduler) {
        if (isRunning(task)) {
            scheduler.retire(task);
        }
        setStatus(task, "shutdown", "shutdown", "");
    }

    /** Stops a task because of its node, which leaves it to the restart policy whether another task follows. */
    private void lose(ObjectNode task) {
        setStatus(task, "shutdown", "shutdown", "");
        if (task.at("/Spec/RestartPolicy/Condition").asString("").equals("none")
                && task.path("Slot").asInt(0) > 0) {
            task.withObject("Status").put("Message", NOT_RESTARTED);
            store.saveTask(task, true);
        }
    }

    private boolean isBuiltButNotLoaded(String image, String node) {
        FakeEngine engine = engines.get(node);
        return new ImageName(image).isBuilt()
                && engine != null
                && !engine.images().names().contains(image);
    }

    /** A change of only the placement leaves a task up to date if its node satisfies the new constraints. */
    private boolean isUpToDate(JsonNode task) {
        return store.findById("services", task.path("ServiceID").asString(""))
                .map(service -> service.path("Spec"))
                .filter(spec -> !task.has(ENDPOINT)
                        || spec.path(ENDPOINT).equals(task.path(ENDPOINT))
                        || (spec.path(ENDPOINT).isEmpty() && task.path(ENDPOINT).isEmpty()))
                .filter(spec -> spec.path("TaskTemplate").equals(task.path("Spec"))
                        || (withoutPlacement(spec.path("TaskTemplate")).equals(withoutPlacement(task.path("Spec")))
                                && store.findById("nodes", nodeOf(task))
                                        .filter(Placement.of(spec)::satisfiesConstraints)
                                        .isPresent()))
                .isPresent();
    }

    private static JsonNode withoutPlacement(JsonNode template) {
        return template instanceof ObjectNode object ? object.deepCopy().without("Placement") : template;
    }

    /** Returns whether a node keeps a running task. A paused node does, whatever the service's constraints say. */
    private boolean keeps(String nodeId, Placement placement) {
        return store.findById("nodes", nodeId)
                .filter(node -> state(node).equals("ready"))
                .filter(node -> switch (node.at("/Spec/Availability").asString("")) {
                    case "active" -> placement.satisfiesConstraints(node);
                    case "pause" -> true;
                    default -> false;
                })
                .isPresent();
    }

    static boolean isRunning(JsonNode task) {
        return state(task).equals("running");
    }

    static String nodeOf(JsonNode task) {
        return task.path("NodeID").asString("");
    }

    private static boolean awaitsNode(JsonNode task) {
        return TaskSnapshot.of(task).isUnschedulable();
    }

    private static boolean isWanted(JsonNode task) {
        return desiredState(task).equals("running");
    }

    private static String desiredState(JsonNode task) {
        return task.path("DesiredState").asString("");
    }

    private static String state(JsonNode object) {
        return object.path("Status").path("State").asString("");
    }

    private void setStatus(ObjectNode task, String state, String desiredState, String error) {
        ObjectNode status = EngineJson.object().put("State", state);
        if (!error.isEmpty()) {
            status.put("Err", error);
        }
        if (state.equals("running")) {
            status.set(
                    "ContainerStatus",
                    EngineJson.object().put("PID", TASK_PID).put("ContainerID", "c" + FakeStore.idOf(task)));
            task.path(ENDPOINT)
                    .path("Ports")
                    .valueStream()
                    .filter(port -> port.path("PublishMode").asString("").equals("host"))
                    .forEach(port -> status.withArray("/PortStatus/Ports").add(port));
        }
        if (!status.equals(task.path("Status"))) {
            task.set("Status", status);
            task.put("DesiredState", desiredState);
            store.saveTask(task, !desiredState.equals("shutdown"));
        }
    }
}
