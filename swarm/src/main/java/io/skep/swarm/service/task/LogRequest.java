package io.skep.swarm.service.task;

import io.skep.plans.resource.Address;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Selects the lines of a log.
 *
 * @param tail the number of most recent lines of each task, or empty for all
 * @param hosts the hosts whose tasks are read, or none for all
 */
public record LogRequest(
        boolean follow, OptionalInt tail, Optional<Instant> since, Optional<Instant> until, Set<Address> hosts) {

    public static LogRequest last(int lines) {
        return new LogRequest(/* follow= */ false, OptionalInt.of(lines), Optional.empty(), Optional.empty(), Set.of());
    }

    /** Swarm has no end time for a service's logs, so its last lines might all be too late. */
    String engineTail() {
        return tail.isPresent() && until.isEmpty() ? Integer.toString(tail.getAsInt()) : "all";
    }

    boolean selects(Optional<TaskInfo> task, Instant at) {
        return until.filter(at::isAfter).isEmpty()
                && (hosts.isEmpty()
                        || task.flatMap(TaskInfo::host).filter(hosts::contains).isPresent());
    }
}
