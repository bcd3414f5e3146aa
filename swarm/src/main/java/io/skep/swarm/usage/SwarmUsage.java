package io.skep.swarm.usage;

import io.skep.swarm.service.task.TaskInfo;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the nodes of a swarm and their running tasks use, sorted by name. */
public record SwarmUsage(List<Node> nodes) {

    /** A running task. Its usage is empty if its container was not measured. */
    public record Task(TaskInfo info, Optional<Usage> usage) {}

    /**
     * A node and its running tasks.
     *
     * @param name the name of the node's host, or its hostname if skep does not manage it
     * @param usage that of the whole host; empty if it was not measured
     * @param error why the node was not measured, or an empty string
     */
    public record Node(String name, Optional<Usage> usage, String error, List<Task> tasks) {}

    /** A service's running tasks. */
    public record Service(String name, List<Task> tasks) {
        public List<Usage> measured() {
            return tasks.stream().flatMap(task -> task.usage().stream()).toList();
        }

        /** Returns the sum for the measured tasks, or empty if there are none. */
        public Optional<Usage> usage() {
            return measured().stream().reduce(Usage::plus);
        }
    }

    public List<Service> services() {
        return nodes.stream()
                .flatMap(node -> node.tasks().stream())
                .collect(Collectors.groupingBy(task -> task.info().service(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(service -> new Service(service.getKey(), service.getValue()))
                .toList();
    }
}
