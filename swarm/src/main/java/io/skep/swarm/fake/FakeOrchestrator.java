package io.skep.swarm.fake;

import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ServiceMode;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reconciles the tasks of a fake swarm with its services, one round per call. A task that ends by itself is restarted in
 * the next round, which stands for the restart delay. Guarded by the lock of the {@link FakeSwarm}.
 *
 * <p>Source: SwarmKit's manager/orchestrator/replicated, global and constraintenforcer.
 */
final class FakeOrchestrator {
    private final FakeStore store;
    private final FakeTasks tasks;
    private final FakeUpdates updates;
    private final FakeJobs jobs;

    /** The services that have had a constraint, by its key in lower case. */
    private final Map<String, Set<String>> servicesByConstraint = new HashMap<>();

    /** The services with a task on a node that their constraints rule out. Any update of that node ends the task. */
    private final Set<String> misplaced = new HashSet<>();

    FakeOrchestrator(FakeStore store, FakeTasks tasks, FakeShutdowns shutdowns) {
        this.store = store;
        this.tasks = tasks;
        this.updates = new FakeUpdates(store, tasks, shutdowns);
        this.jobs = new FakeJobs(store, tasks);
    }

    /** Reconciles all services, or only those that a change of theirs, of their tasks or of a node's labels can affect. */
    void reconcile(boolean all) {
        SortedSet<String> changed = new TreeSet<>(store.pollChangedServices(all));
        changed.addAll(updates.pollDelayed());
        Set<String> updatedNodes = store.pollUpdatedNodes();
        for (String label : store.pollChangedNodeLabels()) {
            changed.addAll(
                    servicesByConstraint.getOrDefault("node.labels." + label.toLowerCase(Locale.ROOT), Set.of()));
        }
        if (!updatedNodes.isEmpty()) {
            changed.addAll(misplaced);
        }
        changed.forEach(id -> reconcile(id, updatedNodes));
        if (store.load().pollReleased()) {
            new TreeSet<>(tasks.pollWaiting()).forEach(id -> reconcile(id, Set.of()));
        }
    }

    /** Ends the tasks on a node whose engine restarts. */
    void stopOn(String nodeId) {
        store.list("tasks").stream()
                .filter(task -> FakeTasks.isRunning(task) || FakeTasks.isLostByItsNode(task))
                .filter(task -> FakeTasks.nodeOf(task).equals(nodeId))
                .forEach(task -> tasks.setStatus(task, "failed", "task: non-zero exit (137)"));
    }

    private void reconcile(String serviceId, Set<String> updatedNodes) {
        misplaced.remove(serviceId);
        ObjectNode service = store.findById("services", serviceId).orElse(null);
        if (service == null) {
            store.tasksOf(serviceId).forEach(tasks::remove);
            return;
        }
        Placement placement = Placement.of(new SwarmService(service));
        for (Constraint constraint : placement.constraints()) {
            servicesByConstraint
                    .computeIfAbsent(constraint.key().toLowerCase(Locale.ROOT), _ -> new HashSet<>())
                    .add(serviceId);
        }
        for (ObjectNode task : store.tasksOf(serviceId)) {
            tasks.settle(task);
            if (!violatesConstraints(placement, task)) {
                continue;
            }
            // The swarm checks running tasks when their node changes. A service's new constraints are left to its
            // update.
            if (updatedNodes.contains(FakeTasks.nodeOf(task))
                    || task.at("/Spec/Placement").equals(service.at("/Spec/TaskTemplate/Placement"))) {
                tasks.reject(task, "assigned node no longer meets constraints");
            } else {
                misplaced.add(serviceId);
            }
        }
        if (ServiceMode.of(service.path("Spec")).isJob()) {
            jobs.reconcile(service);
            return;
        }
        store.tasksOf(serviceId).stream()
                .filter(task -> FakeTasks.isWanted(task) && (FakeTasks.hasEnded(task) || hasLostNode(task)))
                .forEach(task -> replace(service, task));
        // A rollback starts over with the previous spec.
        boolean rolledBack;
        do {
            rolledBack = updates.advance(service, FakeTasks.isGlobal(service) ? coverNodes(service) : scale(service));
        } while (rolledBack);
        for (ObjectNode task : store.tasksOf(serviceId)) {
            if (!updates.waitsForPredecessor(task) && tasks.start(task)) {
                replace(service, task);
            }
        }
        slotsOf(service).values().forEach(slot -> tasks.trimHistory(service, slot));
    }

    private boolean violatesConstraints(Placement placement, JsonNode task) {
        return FakeTasks.occupiesNode(task)
                && FakeTasks.isWanted(task)
                && nodeOf(task)
                        .filter(node ->
                                hasAvailability(node, "active") && !placement.satisfiesConstraints(new NodeView(node)))
                        .isPresent();
    }

    private boolean hasLostNode(JsonNode task) {
        return !FakeTasks.nodeOf(task).isEmpty()
                && nodeOf(task).filter(FakeOrchestrator::keepsTasks).isEmpty();
    }

    private void replace(JsonNode service, ObjectNode task) {
        if (FakeTasks.isGlobal(service)
                && nodeOf(task).filter(node -> takesGlobalTask(service, node)).isEmpty()) {
            tasks.stop(task);
        } else {
            tasks.restart(service, task);
        }
    }

    /** Adds or removes slots until there is one for each replica, and returns the tasks of those that were kept. */
    private List<List<ObjectNode>> scale(JsonNode service) {
        int replicas = service.at("/Spec/Mode/Replicated/Replicas").asInt(1);
        SortedMap<Slot, List<ObjectNode>> history = slotsOf(service);
        SortedMap<Integer, List<ObjectNode>> filled = new TreeMap<>();
        history.forEach((slot, all) -> occupants(service, all).ifPresent(found -> filled.put(slot.number(), found)));
        List<List<ObjectNode>> kept = new ArrayList<>(filled.values());
        if (kept.size() > replicas) {
            sortForRemoval(kept);
            List<List<ObjectNode>> surplus = kept.subList(replicas, kept.size());
            surplus.forEach(slot -> filled.remove(FakeTasks.slotOf(slot.getFirst())));
            surplus.clear();
        }
        for (int number = 1; filled.size() < replicas; number++) {
            filled.computeIfAbsent(number, free -> List.of(tasks.create(service, free, "")));
        }
        history.forEach((slot, all) -> {
            if (!filled.containsKey(slot.number())) {
                all.forEach(tasks::remove);
            }
        });
        return kept;
    }

    /** Puts last the slots without a node, and before them those on the nodes with the most tasks of the service. */
    private static void sortForRemoval(List<List<ObjectNode>> slots) {
        slots.sort(Comparator.comparing(slot -> slot.stream().noneMatch(FakeTasks::isRunning)));
        Map<String, Integer> tasksByNode = new HashMap<>();
        Map<Integer, Integer> rankBySlot = new HashMap<>();
        for (List<ObjectNode> slot : slots) {
            String node = FakeTasks.nodeOf(slot.getFirst());
            rankBySlot.put(
                    FakeTasks.slotOf(slot.getFirst()),
                    slot.size() > 1 || node.isEmpty() ? Integer.MAX_VALUE : tasksByNode.merge(node, 1, Integer::sum));
        }
        slots.sort(Comparator.comparing(slot -> rankBySlot.getOrDefault(FakeTasks.slotOf(slot.getFirst()), 0)));
    }

    /**
     * Gives a global service a task on each node that meets its constraints, even if the task cannot run there, and returns
     * the tasks of the nodes that had one. A paused node is left as it is, unless new constraints rule it out.
     */
    private List<List<ObjectNode>> coverNodes(JsonNode service) {
        Placement placement = Placement.of(new SwarmService(service));
        SortedMap<Slot, List<ObjectNode>> history = slotsOf(service);
        List<List<ObjectNode>> kept = new ArrayList<>();
        for (ObjectNode node : store.list("nodes")) {
            List<ObjectNode> all = history.getOrDefault(new Slot(0, FakeStore.idOf(node)), List.of());
            history.remove(new Slot(0, FakeStore.idOf(node)));
            if (!placement.satisfiesConstraints(new NodeView(node))) {
                all.stream()
                        .filter(task -> FakeTasks.awaitsNode(task) || !tasks.isUpToDate(service, task))
                        .forEach(tasks::stop);
            } else if (keepsTasks(node) && hasAvailability(node, "active")) {
                occupants(service, all)
                        .ifPresentOrElse(kept::add, () -> tasks.create(service, 0, FakeStore.idOf(node)));
            }
        }
        history.values().forEach(ofRemovedNode -> ofRemovedNode.forEach(tasks::remove));
        return kept;
    }

    /** Returns the tasks that fill a slot. A task that must not be restarted fills it until an update replaces it. */
    private static Optional<List<ObjectNode>> occupants(JsonNode service, List<ObjectNode> slot) {
        List<ObjectNode> wanted = slot.stream().filter(FakeTasks::isWanted).toList();
        if (!wanted.isEmpty()) {
            return Optional.of(wanted);
        }
        return slot.isEmpty()
                        || FakeUpdates.isRollingBack(service)
                        || FakeTasks.desiredState(slot.getLast()).equals("remove")
                        || FakeTasks.shouldRestart(service, slot.getLast())
                ? Optional.empty()
                : Optional.of(List.of(slot.getLast()));
    }

    /** The place of a task: a number in a replicated service, or a node in a global one. */
    private record Slot(int number, String nodeId) {}

    private SortedMap<Slot, List<ObjectNode>> slotsOf(JsonNode service) {
        boolean global = FakeTasks.isGlobal(service);
        SortedMap<Slot, List<ObjectNode>> slots =
                new TreeMap<>(Comparator.comparingInt(Slot::number).thenComparing(Slot::nodeId));
        for (ObjectNode task : store.tasksOf(FakeStore.idOf(service))) {
            slots.computeIfAbsent(
                            new Slot(FakeTasks.slotOf(task), global ? FakeTasks.nodeOf(task) : ""),
                            _ -> new ArrayList<>())
                    .add(task);
        }
        return slots;
    }

    private Optional<ObjectNode> nodeOf(JsonNode task) {
        return store.findById("nodes", FakeTasks.nodeOf(task));
    }

    static boolean takesGlobalTask(JsonNode service, ObjectNode node) {
        return keepsTasks(node)
                && hasAvailability(node, "active")
                && Placement.of(new SwarmService(service)).satisfiesConstraints(new NodeView(node));
    }

    static boolean keepsTasks(JsonNode node) {
        return FakeTasks.state(node).equals("ready") && !hasAvailability(node, "drain");
    }

    private static boolean hasAvailability(JsonNode node, String availability) {
        return node.path("Spec").path("Availability").asString("").equals(availability);
    }
}
