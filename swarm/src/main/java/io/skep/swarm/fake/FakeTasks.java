package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.placement.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    /** Marks a task that was drained under the restart condition "none": its slot stays empty until the service is updated. */
    private static final String NOT_RESTARTED = "not restarted";

    private final FakeStore store;
    private final FakeLogs logs;
    private final Map<String, FakeEngine> engines;
    private final Map<String, String> crashOutputByImage = new HashMap<>();
    private final Set<String> missingImages = new HashSet<>();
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

    void reconcile() {
        List<ObjectNode> services = store.list("services");
        for (ObjectNode task : store.list("tasks")) {
            String service = task.path("ServiceID").asString("");
            boolean orphan = services.stream()
                    .noneMatch(candidate -> FakeStore.idOf(candidate).equals(service));
            if (state(task).equals("running") && (orphan || !isUpToDate(task) || !keepsTasks(task.path("NodeID")))) {
                setStatus(task, "shutdown", "shutdown", "");
                if (!orphan
                        && isUpToDate(task)
                        && task.path("Spec")
                                .path("RestartPolicy")
                                .path("Condition")
                                .asString("")
                                .equals("none")) {
                    task.withObject("Status").put("Message", NOT_RESTARTED);
                }
            }
            if (orphan) {
                store.remove("tasks", FakeStore.idOf(task));
            }
        }
        services.forEach(this::reconcileService);
    }

    private void reconcileService(ObjectNode service) {
        JsonNode spec = service.path("Spec");
        List<ObjectNode> nodes = Placement.of(spec).eligibleNodes(store.list("nodes"));
        List<ObjectNode> preferred = nodes.stream()
                .filter(node -> FakeStore.idOf(node).equals(preferredNodeId))
                .toList();
        JsonNode mode = spec.path("Mode");
        boolean job = mode.has("ReplicatedJob") || mode.has("GlobalJob");
        boolean global = mode.has("Global") || mode.has("GlobalJob");
        int replicas = mode.path("ReplicatedJob")
                .path("TotalCompletions")
                .asInt(mode.path("Replicated").path("Replicas").asInt(1));
        int desiredCount = global ? nodes.size() : replicas;
        List<ObjectNode> running = tasksOf(service).stream()
                .filter(task -> task.path("DesiredState").asString("").equals(job ? "complete" : "running"))
                .filter(task -> !job || isUpToDate(task))
                .toList();
        for (ObjectNode task : running) {
            if (task.path("Slot").asInt(0) > desiredCount && !global && !job) {
                setStatus(task, "shutdown", "shutdown", "");
            }
        }
        for (ObjectNode task : running) {
            if (state(task).equals("pending") && !nodes.isEmpty()) {
                task.put("NodeID", FakeStore.idOf(nodes.getFirst()));
                setStatus(task, "running", "running", "");
            }
        }
        for (int slot = 1; slot <= desiredCount; slot++) {
            List<ObjectNode> candidates = global || preferred.isEmpty() ? nodes : preferred;
            String node = candidates.isEmpty() ? "" : FakeStore.idOf(candidates.get((slot - 1) % candidates.size()));
            int taskSlot = global ? 0 : slot;
            boolean exists = running.stream()
                    .anyMatch(task -> global
                            ? task.path("NodeID").asString("").equals(node)
                            : task.path("Slot").asInt(0) == taskSlot);
            boolean abandoned = !global
                    && tasksOf(service).stream()
                            .anyMatch(task -> task.path("Slot").asInt(0) == taskSlot
                                    && task.path("Status")
                                            .path("Message")
                                            .asString("")
                                            .equals(NOT_RESTARTED)
                                    && isUpToDate(task));
            if (!exists && !abandoned) {
                pruneHistory(service, taskSlot, node);
                start(service, taskSlot, node, job);
            }
        }
    }

    /**
     * Removes a slot's oldest tasks. Otherwise a service whose tasks keep failing would make every request slower than
     * the last.
     */
    private void pruneHistory(ObjectNode service, int slot, String node) {
        List<ObjectNode> ended = tasksOf(service).stream()
                .filter(task -> task.path("DesiredState").asString("").equals("shutdown"))
                .filter(task -> task.path("Slot").asInt(0) == slot)
                .filter(task -> slot > 0 || task.path("NodeID").asString("").equals(node))
                .toList();
        ended.reversed().stream()
                .skip(TASK_HISTORY_LIMIT - 1)
                .forEach(task -> store.remove("tasks", FakeStore.idOf(task)));
    }

    private void start(ObjectNode service, int slot, String node, boolean job) {
        JsonNode template = service.path("Spec").path("TaskTemplate");
        String image = template.path("ContainerSpec").path("Image").asString("");
        ObjectNode task = EngineJson.object()
                .put("ServiceID", FakeStore.idOf(service))
                .put("Slot", slot)
                .put("NodeID", node);
        task.set("Spec", template.deepCopy());
        store.add("tasks", "task", task);
        if (node.isEmpty()) {
            setStatus(
                    task,
                    "pending",
                    "running",
                    "no suitable node (scheduling constraints not satisfied on "
                            + store.list("nodes").size() + " nodes)");
        } else if (missingImages.contains(image) || isBuiltButNotLoaded(image, node)) {
            setStatus(task, "rejected", "shutdown", "No such image: " + image);
        } else if (crashOutputByImage.containsKey(image)) {
            logs.append(FakeStore.idOf(task), 2, crashOutputByImage.get(image) + "\n");
            setStatus(task, "failed", "shutdown", "task: non-zero exit (1)");
        } else if (job) {
            setStatus(task, "complete", "complete", "");
        } else {
            setStatus(task, "running", "running", "");
        }
    }

    private boolean isBuiltButNotLoaded(String image, String node) {
        FakeEngine engine = engines.get(node);
        return new ImageName(image).isBuilt()
                && engine != null
                && !engine.images().names().contains(image);
    }

    private List<ObjectNode> tasksOf(ObjectNode service) {
        return store.list("tasks").stream()
                .filter(task -> task.path("ServiceID").asString("").equals(FakeStore.idOf(service)))
                .toList();
    }

    private boolean isUpToDate(JsonNode task) {
        return store.find("services", task.path("ServiceID").asString(""))
                .filter(service -> service.path("Spec").path("TaskTemplate").equals(task.path("Spec")))
                .isPresent();
    }

    /** Returns whether a node keeps its running tasks. A paused node does, although it accepts no new ones. */
    private boolean keepsTasks(JsonNode nodeId) {
        return acceptsTasks(nodeId)
                || store.find("nodes", nodeId.asString(""))
                        .filter(node -> state(node).equals("ready"))
                        .filter(node -> node.path("Spec")
                                .path("Availability")
                                .asString("")
                                .equals("pause"))
                        .isPresent();
    }

    private boolean acceptsTasks(JsonNode nodeId) {
        return store.find("nodes", nodeId.asString(""))
                .filter(node -> state(node).equals("ready"))
                .filter(node ->
                        node.path("Spec").path("Availability").asString("").equals("active"))
                .isPresent();
    }

    private static String state(JsonNode object) {
        return object.path("Status").path("State").asString("");
    }

    private static void setStatus(ObjectNode task, String state, String desiredState, String error) {
        ObjectNode status = EngineJson.object().put("State", state);
        if (!error.isEmpty()) {
            status.put("Err", error);
        }
        if (state.equals("running")) {
            status.set(
                    "ContainerStatus",
                    EngineJson.object().put("PID", TASK_PID).put("ContainerID", "c" + FakeStore.idOf(task)));
        }
        task.set("Status", status);
        task.put("DesiredState", desiredState);
    }
}
