package io.skep.cli.ui.page;

import io.skep.plans.resource.Address;
import io.skep.swarm.status.ServiceStatus;
import io.skep.swarm.status.SwarmOverview;
import io.skep.swarm.status.TaskFailures;
import io.skep.swarm.task.TaskInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A service with its tasks.
 *
 * @param update the engine's state for the current or last update; empty if there is none
 * @param tasks the unfinished tasks, and the failed ones of the task history
 */
record ServiceRow(
        String name,
        boolean managed,
        String mode,
        String image,
        List<String> ports,
        long running,
        long desired,
        String status,
        Tone tone,
        String update,
        Optional<SwarmOverview.Rollout> rollout,
        TaskFailures failures,
        List<TaskRow> tasks) {

    /** A task. {@code hostId} is empty if its node is not in the state. */
    record TaskRow(
            String name,
            String host,
            String hostId,
            String status,
            Tone tone,
            boolean current,
            Optional<Instant> since,
            String error,
            String image) {

        static TaskRow of(TaskInfo task) {
            Tone tone = task.hasFailed()
                    ? Tone.ERROR
                    : task.isRunning() || task.state().equals("complete")
                            ? Tone.OK
                            : task.error().isEmpty() ? Tone.BUSY : Tone.WARNING;
            return new TaskRow(
                    task.name(),
                    task.hostName(),
                    task.host().map(Address::toString).orElse(""),
                    task.state(),
                    tone,
                    !Set.of("shutdown", "remove").contains(task.desiredState()),
                    task.since(),
                    task.error(),
                    task.image());
        }
    }

    private record Verdict(String status, Tone tone) {}

    static List<ServiceRow> list(SwarmOverview swarm) {
        Map<String, List<TaskRow>> tasks = swarm.tasks().stream()
                .filter(task -> !task.isFinished() || task.hasFailed())
                .collect(
                        Collectors.groupingBy(TaskInfo::service, Collectors.mapping(TaskRow::of, Collectors.toList())));
        return swarm.status().services().stream()
                .map(service -> {
                    Verdict verdict = judge(service);
                    return new ServiceRow(
                            service.name(),
                            service.managed(),
                            service.mode(),
                            service.image(),
                            swarm.ports().getOrDefault(service.name(), List.of()),
                            service.running(),
                            service.desired(),
                            verdict.status(),
                            verdict.tone(),
                            service.updateState(),
                            Optional.ofNullable(swarm.rollouts().get(service.name())),
                            service.failures(),
                            tasks.getOrDefault(service.name(), List.of()));
                })
                .toList();
    }

    private static Verdict judge(ServiceStatus service) {
        boolean job = service.mode().endsWith("job");
        if (service.updateState().endsWith("paused")) {
            return new Verdict("update paused", Tone.ERROR);
        } else if (!job && service.running() == 0 && service.desired() > 0) {
            return new Verdict("down", Tone.ERROR);
        } else if (service.failures().count() > 0) {
            return new Verdict("failing", Tone.WARNING);
        } else if (service.updateState().equals("updating")) {
            return new Verdict("updating", Tone.BUSY);
        } else if (service.updateState().equals("rollback_started")) {
            return new Verdict("rolling back", Tone.WARNING);
        } else if (!service.hasAllTasks()) {
            return new Verdict(job ? "incomplete" : "degraded", Tone.WARNING);
        }
        return service.desired() == 0
                ? new Verdict("no tasks", Tone.IDLE)
                : new Verdict(job ? "complete" : "healthy", Tone.OK);
    }
}
