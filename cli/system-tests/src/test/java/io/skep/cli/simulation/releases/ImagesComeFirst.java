package io.skep.cli.simulation.releases;

import io.skep.cli.simulation.releases.StackObserver.TaskTrace;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Guarantee 30: a release, rollback, restart or drain whose image cannot be had leaves the running tasks alone. So no
 * task stops in favor of one that its node rejects for a missing image, even if the swarm then goes back.
 */
final class ImagesComeFirst implements ReleaseInvariant {

    @Override
    public Optional<String> findViolation(ObservedCommand command) {
        Map<String, TaskTrace> predecessors = new HashMap<>();
        for (TaskTrace task : command.tasks()) {
            if (!task.isNew() && !task.hasRun()) {
                continue;
            }
            TaskTrace old = predecessors.put(task.slot(), task);
            if (old != null && old.hasRun() && !old.isRunning() && task.error().startsWith("No such image")) {
                return Optional.of(task.slot() + " was stopped, and its successor's node lacks " + task.image());
            }
        }
        return Optional.empty();
    }
}
