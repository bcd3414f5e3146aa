package io.skep.cli.simulation.releases;

import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.image.ImageName;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the stack from the simulated swarm, after every request of a command. It asks skep nothing. Thread-safe. */
final class StackObserver {
    private final Collection<FakeSwarm> swarms;

    /** The swarm shows no secret's content. A new secret has what the file had at the time. */
    private final Map<String, String> tokenBySecretId = new HashMap<>();

    private final SortedMap<String, TaskTrace> traces =
            new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    private Set<String> earlierTasks = Set.of();
    private Map<String, JsonNode> specs = Map.of();
    private String token = "";
    private int specChanges;
    private int revision = -1;

    /**
     * The stack at one moment, without its job.
     *
     * @param isConverged whether each service has its tasks, and they all have its spec
     * @param tasks the IDs of the running tasks
     */
    record Snapshot(StackValues values, boolean isConverged, Set<String> tasks) {}

    /**
     * What became of a task during a command.
     *
     * @param isNew whether the command created it
     * @param hasRun whether it was running at some moment of the command
     * @param error why it was rejected, or an empty string
     */
    record TaskTrace(String slot, String image, boolean isNew, boolean hasRun, boolean isRunning, String error) {}

    /** Takes a live view of a simulation's swarms. */
    StackObserver(Collection<FakeSwarm> swarms) {
        this.swarms = swarms;
    }

    synchronized void startCommand(String tokenInFile) {
        token = tokenInFile;
        traces.clear();
        earlierTasks = tasks().stream().map(SwarmTask::id).collect(Collectors.toSet());
        revision = -1;
        observe();
        specChanges = 0;
    }

    /** Notes what has changed, and returns whether a service has a new spec. */
    synchronized boolean observe() {
        int now = swarms.stream().mapToInt(FakeSwarm::changes).sum();
        if (now == revision) {
            return false;
        }
        revision = now;
        objects("secrets")
                .forEach(secret -> tokenBySecretId.putIfAbsent(secret.path("ID").asString(), token));
        traceTasks();
        Map<String, JsonNode> previous = specs;
        specs = services().stream().collect(Collectors.toMap(SwarmService::name, SwarmService::spec));
        boolean changed = !specs.equals(previous);
        specChanges += changed ? 1 : 0;
        return changed;
    }

    /** Returns whether the command has changed the spec of a service, if only for a moment. */
    synchronized boolean sawSpecChange() {
        return specChanges > 0;
    }

    /** Returns the tasks that existed during the command, oldest first. */
    synchronized List<TaskTrace> traces() {
        traceTasks();
        return List.copyOf(traces.values());
    }

    private void traceTasks() {
        traces.replaceAll((_, old) -> new TaskTrace(old.slot, old.image, old.isNew, old.hasRun, false, old.error));
        for (SwarmTask task : tasks()) {
            TaskTrace old = traces.get(task.id());
            traces.put(
                    task.id(),
                    new TaskTrace(
                            task.json().path("NamePrefix").asString() + task.slot(),
                            task.template().image(),
                            !earlierTasks.contains(task.id()),
                            task.isRunning() || (old != null && old.hasRun),
                            task.isRunning(),
                            task.state().equals("rejected") ? task.error() : ""));
        }
    }

    synchronized Snapshot snapshot() {
        Map<String, String> values = new HashMap<>();
        List<SwarmTask> running = tasks().stream().filter(SwarmTask::isRunning).toList();
        boolean isConverged = true;
        for (SwarmService service : services()) {
            if (!service.mode().isJob()) {
                values.putAll(valuesOf(service));
                isConverged &= isConverged(service, running);
            }
        }
        return new Snapshot(
                StackValues.of(values),
                isConverged,
                running.stream().map(SwarmTask::id).collect(Collectors.toSet()));
    }

    private Map<String, String> valuesOf(SwarmService service) {
        String prefix = service.name().replace("shop_", "") + ".";
        JsonNode container = service.spec().at("/TaskTemplate/ContainerSpec");
        Map<String, String> values = new HashMap<>();
        values.put(
                prefix + "image", new ImageName(service.image()).withoutDigest().text());
        for (JsonNode variable : container.path("Env")) {
            String[] nameAndValue = variable.asString().split("=", 2);
            values.put(prefix + nameAndValue[0], nameAndValue[1]);
        }
        for (JsonNode secret : container.path("Secrets")) {
            values.put(
                    prefix + "token",
                    tokenBySecretId.getOrDefault(secret.path("SecretID").asString(), "?"));
        }
        if (prefix.equals("web.")) {
            values.put("web.replicas", service.replicas().orElseThrow().toString());
        }
        return values;
    }

    private static boolean isConverged(SwarmService service, List<SwarmTask> running) {
        List<JsonNode> containers = running.stream()
                .filter(task -> task.serviceId().equals(service.id()))
                .map(task -> task.json().at("/Spec/ContainerSpec"))
                .toList();
        return containers.size() >= service.replicas().orElse(1L)
                && containers.stream().allMatch(service.spec().at("/TaskTemplate/ContainerSpec")::equals);
    }

    private List<SwarmService> services() {
        return objects("services").stream().map(SwarmService::new).toList();
    }

    private List<SwarmTask> tasks() {
        return objects("tasks").stream().map(SwarmTask::new).toList();
    }

    /** Returns copies, because another request may change the objects meanwhile. */
    private List<ObjectNode> objects(String kind) {
        return swarms.stream()
                .flatMap(swarm -> {
                    synchronized (swarm) {
                        return swarm.objects(kind).stream().map(ObjectNode::deepCopy).toList().stream();
                    }
                })
                .toList();
    }
}
