package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.PortConfig;
import io.skep.swarm.engineapi.document.ServiceMode;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.Placement.Obstacle;
import io.skep.swarm.service.placement.TaskSpread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes single tasks of a fake swarm through their lives: it creates, places, starts, stops and restarts them. Guarded
 * by the lock of the {@link FakeSwarm}.
 *
 * <p>Source: SwarmKit's manager/orchestrator/task.go and restart/restart.go.
 */
final class FakeTasks {

    /** The swarm keeps this with each task, although its API does not show it. */
    static final String ENDPOINT = "EndpointSpec";

    /** The beginning of a task's name: the name of its service, and a dot. The API filters by it, but does not show it. */
    static final String NAME_PREFIX = "NamePrefix";

    /** Counts the updates of a service. A task has the value from the time of its creation. */
    static final String SPEC_VERSION = "SpecVersion";

    /** How many restarts of its slot preceded a task, since the service was last updated. */
    static final String RESTARTS = "Restarts";

    /** Stands for the registry credentials that the swarm keeps with a service's spec, and gives to its tasks. */
    static final String LOGIN = "Login";

    /** The process ID that every fake task reports. */
    private static final long TASK_PID = 4711;

    private static final Set<String> ENDED = Set.of("complete", "shutdown", "failed", "rejected", "orphaned");

    private final FakeStore store;
    private final FakeLogs logs;
    private final Map<String, FakeEngine> engines;
    private final FakeShutdowns shutdowns;
    private final LongSupplier historyLimit;
    private final Map<String, String> stateByImage = new HashMap<>();
    private final Map<String, String> crashOutputByImage = new HashMap<>();
    private final Set<String> waiting = new HashSet<>();
    private String preferredNodeId = "";

    FakeTasks(
            FakeStore store,
            FakeLogs logs,
            Map<String, FakeEngine> engines,
            FakeShutdowns shutdowns,
            LongSupplier historyLimit) {
        this.shutdowns = shutdowns;
        this.engines = engines;
        this.logs = logs;
        this.store = store;
        this.historyLimit = historyLimit;
    }

    /** Sets the state that new tasks of an image end up in: running, complete or rejected. */
    void setOutcome(String image, String state) {
        stateByImage.put(image, state);
    }

    void markImageCrashing(String image, String lastLogLine) {
        setOutcome(image, "failed");
        crashOutputByImage.put(image, lastLogLine);
    }

    void resetOutcome(String image) {
        stateByImage.remove(image);
    }

    void preferNode(String nodeId) {
        preferredNodeId = nodeId;
    }

    /** Returns the services whose tasks have found no node since the last call. */
    Set<String> pollWaiting() {
        Set<String> services = Set.copyOf(waiting);
        waiting.clear();
        return services;
    }

    /** Creates a task from the service's present spec, for a numbered slot or, if the service is global, for a node. */
    ObjectNode create(JsonNode service, int slot, String nodeId) {
        ObjectNode task = EngineJson.object().put("ServiceID", FakeStore.idOf(service));
        if (slot > 0) {
            task.put("Slot", slot);
        }
        if (!nodeId.isEmpty()) {
            task.put("NodeID", nodeId);
        }
        JsonNode spec = service.path("Spec");
        task.put(NAME_PREFIX, FakeStore.nameOf(service) + ".");
        task.set("Spec", spec.path("TaskTemplate").deepCopy());
        task.set(ENDPOINT, spec.path(ENDPOINT) instanceof ObjectNode own ? own.deepCopy() : EngineJson.object());
        task.put(SPEC_VERSION, service.path(SPEC_VERSION).asInt(0));
        service.optional(LOGIN).ifPresent(login -> task.set(LOGIN, login));
        if (ServiceMode.of(spec).isJob()) {
            task.set("JobIteration", FakeJobs.iterationOf(service).deepCopy());
        }
        task.put("DesiredState", goalOf(task)).putObject("Status").put("State", "new");
        store.add("tasks", "task", task);
        return task;
    }

    /** Assigns a node to a task that needs one, or says why there is none. Returns whether the task has a node. */
    boolean place(ObjectNode task) {
        if (!awaitsNode(task)) {
            return true;
        }
        Scheduler scheduler = new Scheduler(store, task);
        Optional<String> node = scheduler.choose(preferredNodeId);
        if (node.isPresent()) {
            setStatus(task.put("NodeID", node.get()), "ready", "");
        } else {
            setStatus(task, "pending", scheduler.explain());
            waiting.add(serviceOf(task));
        }
        return node.isPresent();
    }

    /** Starts a task that waits for that, if it finds a node. Returns whether the task has ended already. */
    boolean start(ObjectNode task) {
        if (!isWanted(task) || hasEnded(task) || isRunning(task) || isLostByItsNode(task)) {
            return false;
        }
        desire(task, goalOf(task));
        if (!place(task) || !isReady(nodeOf(task))) {
            return false;
        }
        String image = imageOf(task);
        String outcome = outcomeOf(task);
        switch (outcome) {
            case "rejected" -> setStatus(task, outcome, "No such image: " + image);
            case "failed" -> {
                logs.append(FakeStore.idOf(task), 2, crashOutputByImage.get(image) + "\n");
                setStatus(task, outcome, "task: non-zero exit (1)");
            }
            default -> setStatus(task, outcome, "");
        }
        if (isRunning(task)) {
            shutdowns.noteStart(new SwarmTask(task));
        }
        return hasEnded(task);
    }

    /** A simulated node passes these states at once. A task that is put in one stays there until its engine restarts, as after a full disk. */
    static boolean isLostByItsNode(JsonNode task) {
        return new SwarmTask(task).isUntouchedByItsNode();
    }

    private String outcomeOf(JsonNode task) {
        FakeEngine engine = engines.get(nodeOf(task));
        return engine != null
                        && !engine.images()
                                .prepare(
                                        new ImageName(imageOf(task)),
                                        task.path(LOGIN).asInt(0))
                ? "rejected"
                : stateByImage.getOrDefault(imageOf(task), goalOf(task));
    }

    private static String imageOf(JsonNode task) {
        return task.at("/Spec/ContainerSpec/Image").asString("");
    }

    /** Tells a task to stop, and lets its node do so. */
    void stop(ObjectNode task) {
        desire(task, "shutdown");
        settle(task);
    }

    /** Stops a task, and deletes it once it has ended. */
    void remove(ObjectNode task) {
        desire(task, "remove");
        settle(task);
    }

    /** Lets a node stop a task that is no longer wanted. A node that is down cannot, so its task is still "running". */
    void settle(ObjectNode task) {
        if (occupiesNode(task) && store.findById("nodes", nodeOf(task)).isEmpty()) {
            setStatus(task, "orphaned", "");
        } else if (!isWanted(task)
                && !hasEnded(task)
                && !isLostByItsNode(task)
                && (awaitsNode(task) || isReady(nodeOf(task)))
                && !shutdowns.signal(new SwarmTask(task))) {
            setStatus(task, "shutdown", "");
        }
        if (hasEnded(task) && desiredState(task).equals("remove")) {
            store.remove("tasks", FakeStore.idOf(task));
        }
    }

    /** Lists a task as rejected at once, however long its container takes to stop. */
    void reject(ObjectNode task, String reason) {
        shutdowns.signal(new SwarmTask(task));
        setStatus(task, "rejected", reason);
    }

    /** Makes a task's program exit by itself, as soon as it has finished its work. */
    void signal(ObjectNode task) {
        if (isRunning(task) && !shutdowns.signal(new SwarmTask(task))) {
            setStatus(task, "complete", "");
        }
    }

    /** Ends the tasks that have had their time to stop. A node that is down cannot report that. */
    void endShutdowns() {
        for (SwarmTask finished : shutdowns.finished()) {
            if (isReady(finished.nodeId())) {
                store.findById("tasks", finished.id())
                        .filter(FakeTasks::isRunning)
                        .ifPresent(task -> setStatus(task, isWanted(task) ? "complete" : "shutdown", ""));
                shutdowns.forget(finished);
            }
        }
    }

    /** Stops a task, and creates its successor if the restart policy allows one. The caller starts the successor. */
    Optional<ObjectNode> restart(JsonNode service, ObjectNode task) {
        stop(task);
        if (!shouldRestart(service, task)) {
            return Optional.empty();
        }
        ObjectNode next = create(service, slotOf(task), isGlobal(service) ? nodeOf(task) : "");
        boolean sameSpec =
                next.path(SPEC_VERSION).asInt(0) == task.path(SPEC_VERSION).asInt(0);
        desire(next.put(RESTARTS, 1 + (sameSpec ? task.path(RESTARTS).asInt(0) : 0)), "ready");
        // A node fetches the image during the restart delay.
        if (place(next) && outcomeOf(next).equals("rejected")) {
            setStatus(next, "rejected", "No such image: " + imageOf(next));
        }
        return Optional.of(next);
    }

    static boolean shouldRestart(JsonNode service, JsonNode task) {
        JsonNode policy = task.at("/Spec/RestartPolicy");
        String condition = policy.path("Condition").asString("any");
        if (condition.equals("none") || (condition.equals("on-failure") && isComplete(task))) {
            return false;
        }
        long limit = policy.path("MaxAttempts").asLong(0);
        // SwarmKit looks the attempts of a global job up under another key than it counts them under.
        return limit == 0
                || service.at("/Spec/Mode").has("GlobalJob")
                || task.path(RESTARTS).asInt(0) < limit;
    }

    /** Deletes the oldest tasks of a slot, down to the history limit. The newest stays, whatever the limit. */
    void trimHistory(JsonNode service, List<ObjectNode> slot) {
        long attempts =
                service.at("/Spec/TaskTemplate/RestartPolicy/MaxAttempts").asLong(0);
        long limit = attempts > 0 ? attempts + 1 : historyLimit.getAsLong();
        if (limit >= 0 && slot.size() > Math.max(1, limit)) {
            slot.stream()
                    .filter(task -> hasEnded(task) && !isWanted(task))
                    .limit(slot.size() - Math.max(1, limit))
                    .forEach(task -> store.remove("tasks", FakeStore.idOf(task)));
        }
    }

    /** A change of only the placement leaves a task up to date if its node satisfies the new constraints. */
    boolean isUpToDate(JsonNode service, JsonNode task) {
        JsonNode spec = service.path("Spec");
        JsonNode template = spec.path("TaskTemplate");
        if (!template.equals(task.path("Spec"))
                && withoutPlacement(template).equals(withoutPlacement(task.path("Spec")))
                && store.findById("nodes", nodeOf(task))
                        .map(NodeView::new)
                        .filter(Placement.of(new SwarmService(service))::satisfiesConstraints)
                        .isPresent()) {
            return true;
        }
        return template.equals(task.path("Spec"))
                && (!task.has(ENDPOINT)
                        || spec.path(ENDPOINT).equals(task.path(ENDPOINT))
                        || (spec.path(ENDPOINT).isEmpty() && task.path(ENDPOINT).isEmpty()));
    }

    private static JsonNode withoutPlacement(JsonNode template) {
        return template instanceof ObjectNode object ? object.deepCopy().without("Placement") : template;
    }

    private boolean isReady(String nodeId) {
        return store.findById("nodes", nodeId)
                .filter(node -> state(node).equals("ready"))
                .isPresent();
    }

    /** Returns the ports that the service had when the task was created. */
    static List<PortConfig> portsOf(JsonNode task) {
        return PortConfig.listOf(task.path(ENDPOINT).path("Ports"));
    }

    static boolean isGlobal(JsonNode service) {
        JsonNode mode = service.path("Spec").path("Mode");
        return mode.has("Global") || mode.has("GlobalJob");
    }

    static boolean isRunning(JsonNode task) {
        return state(task).equals("running");
    }

    static boolean isComplete(JsonNode task) {
        return state(task).equals("complete");
    }

    static boolean hasEnded(JsonNode task) {
        return ENDED.contains(state(task));
    }

    static boolean occupiesNode(JsonNode task) {
        return !awaitsNode(task) && !hasEnded(task);
    }

    static boolean awaitsNode(JsonNode task) {
        return state(task).equals("new") || state(task).equals("pending");
    }

    static boolean isWanted(JsonNode task) {
        return !desiredState(task).equals("shutdown") && !desiredState(task).equals("remove");
    }

    static String nodeOf(JsonNode task) {
        return task.path("NodeID").asString("");
    }

    static String serviceOf(JsonNode task) {
        return task.path("ServiceID").asString("");
    }

    /** Returns the name of a task's service, which the task may outlive. */
    static String serviceNameOf(JsonNode task) {
        return task.path(NAME_PREFIX).asString("").replaceFirst("\\.$", "");
    }

    static int slotOf(JsonNode task) {
        return task.path("Slot").asInt(0);
    }

    static String desiredState(JsonNode task) {
        return task.path("DesiredState").asString("");
    }

    /** Returns the state of a task or a node. */
    static String state(JsonNode object) {
        return object.path("Status").path("State").asString("");
    }

    private static String goalOf(JsonNode task) {
        return task.has("JobIteration") ? "complete" : "running";
    }

    void desire(ObjectNode task, String desiredState) {
        if (!desiredState(task).equals(desiredState) && !desiredState(task).equals("remove")) {
            store.save("tasks", task.put("DesiredState", desiredState));
        }
    }

    void setStatus(ObjectNode task, String state, String error) {
        ObjectNode status = EngineJson.object().put("State", state);
        if (!error.isEmpty()) {
            status.put("Err", error);
        }
        if (state.equals("failed") || state.equals("complete")) {
            status.putObject("ContainerStatus").put("ContainerID", "c" + FakeStore.idOf(task));
        } else if (state.equals("running")) {
            status.putObject("ContainerStatus").put("PID", TASK_PID).put("ContainerID", "c" + FakeStore.idOf(task));
            task.path(ENDPOINT)
                    .path("Ports")
                    .valueStream()
                    .filter(FakeServices::isHostMode)
                    .forEach(port -> status.withArray("/PortStatus/Ports").add(port));
        }
        if (!status.equals(task.path("Status"))) {
            task.set("Status", status);
            store.save("tasks", task);
        }
    }

    /**
     * Chooses the node for one task. Like the swarm's scheduler, it prefers the node with the fewest tasks of the service,
     * and then with the fewest tasks in all, within the emptiest group of each spread preference.
     */
    private static final class Scheduler {
        private final FakeLoad load;
        private final String serviceId;
        private final int slot;
        private final boolean preassigned;
        private final Placement placement;
        private final List<String> preferences;
        private final List<NodeView> nodes;

        /** Creates a scheduler for the nodes as they are now. The task of a global service is offered only its own node. */
        Scheduler(FakeStore store, JsonNode task) {
            TaskTemplate template = new SwarmTask(task).template();
            this.load = store.load();
            this.serviceId = serviceOf(task);
            this.slot = slotOf(task);
            this.preassigned = !nodeOf(task).isEmpty();
            this.placement = Placement.of(template, portsOf(task));
            this.preferences = template.preferences();
            Stream<ObjectNode> offered =
                    preassigned ? store.findById("nodes", nodeOf(task)).stream() : store.list("nodes").stream();
            this.nodes = offered.map(NodeView::new).toList();
        }

        /** Returns the ID of the best node. Equally good nodes take turns by slot, so that runs repeat. */
        Optional<String> choose(String preferredNodeId) {
            List<NodeView> candidates = new ArrayList<>(nodes);
            Collections.rotate(candidates, 1 - Math.max(1, slot));
            candidates.removeIf(node -> obstacleOn(node).isPresent());
            if (candidates.stream().anyMatch(node -> node.id().equals(preferredNodeId))) {
                return Optional.of(preferredNodeId);
            }
            Comparator<NodeView> byLoad =
                    Comparator.comparingLong(this::tasksOn).thenComparingLong(node -> load.tasksOn(node.id()));
            List<NodeView> scope = nodes;
            for (String preference : preferences) {
                Map<String, List<NodeView>> groups =
                        scope.stream().collect(Collectors.groupingBy(node -> TaskSpread.groupOf(node, preference)));
                Map<String, Long> counts = new HashMap<>();
                groups.forEach((group, members) -> counts.put(
                        group, members.stream().mapToLong(this::tasksOn).sum()));
                String emptiest = candidates.stream()
                        .map(node -> TaskSpread.groupOf(node, preference))
                        .min(Comparator.comparingLong(group -> counts.getOrDefault(group, 0L)))
                        .orElse("");
                candidates.removeIf(
                        node -> !TaskSpread.groupOf(node, preference).equals(emptiest));
                scope = groups.getOrDefault(emptiest, List.of());
            }
            return candidates.stream().min(byLoad).map(NodeView::id);
        }

        /** Returns the error of a task that none of the nodes can take. */
        String explain() {
            Map<Obstacle, Long> counts = new EnumMap<>(Obstacle.class);
            nodes.stream()
                    .flatMap(node -> obstacleOn(node).stream())
                    .forEach(obstacle -> counts.merge(obstacle, 1L, Long::sum));
            String reasons = counts.entrySet().stream()
                    .sorted(Map.Entry.<Obstacle, Long>comparingByValue().reversed())
                    .map(entry -> entry.getKey().explain(entry.getValue()))
                    .collect(Collectors.joining("; "));
            return preassigned ? reasons : "no suitable node (" + reasons + ")";
        }

        private Optional<Obstacle> obstacleOn(NodeView node) {
            return placement.obstacleOn(node, load.heldOn(node.id()), tasksOn(node));
        }

        private long tasksOn(NodeView node) {
            return load.tasksOn(node.id(), serviceId);
        }
    }
}
