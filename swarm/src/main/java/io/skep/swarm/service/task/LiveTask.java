package io.skep.swarm.service.task;

import io.skep.swarm.engineapi.ListedContainer;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A task that has not ended. At least one of its two sources is present.
 *
 * @param name its name for messages, such as {@code worker.2 on charlie}
 * @param listed what the managers know. A new leader deletes the tasks of a removed service, although they may still be stopping.
 * @param container its running container, if the node's own engine has listed one
 */
public record LiveTask(String id, String name, Optional<SwarmTask> listed, Optional<ListedContainer> container) {

    /** Returns those of a service's tasks that are on one of the given nodes, whose names are keyed by ID. */
    public static List<LiveTask> listed(String service, List<SwarmTask> tasks, Map<String, String> hostnames) {
        return tasks.stream()
                .filter(task -> hostnames.containsKey(task.nodeId()))
                .map(task -> new LiveTask(
                        task.id(),
                        task.nameIn(service) + " on " + hostnames.get(task.nodeId()),
                        Optional.of(task),
                        Optional.empty()))
                .toList();
    }

    /** Returns whether the swarm has told the task to stop. */
    boolean isStopping() {
        return listed.filter(task -> !task.isUnwanted() && !task.hasEnded()).isEmpty();
    }

    /** Returns the grace period, which only the managers know. */
    Optional<Duration> gracePeriod(Duration engineDefault) {
        return listed.map(task -> task.template().stopGracePeriod(engineDefault));
    }

    /** Returns whether the task may need more time than an engine that shuts down gives it. */
    boolean isSlow() {
        return gracePeriod(TaskTemplate.DEFAULT_GRACE_PERIOD)
                .map(TaskTemplate::isLongGracePeriod)
                .orElse(true);
    }

    /** A drain leaves the tasks of a replicated job running. */
    boolean isJob() {
        return listed.flatMap(SwarmTask::jobIteration).isPresent();
    }

    boolean mounts(String volume) {
        return container.stream().anyMatch(running -> running.volumeNames().contains(volume))
                || listed.stream()
                        .flatMap(task -> task.template().mounts().stream())
                        .anyMatch(mount -> mount.source().equals(volume));
    }
}
