package io.skep.cli.ui.page;

import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.ServiceCondition;
import io.skep.cli.health.StackRelease;
import io.skep.cli.health.outage.ProxiedSite;
import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.problem.Problem;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.health.ServiceDetails;
import io.skep.swarm.health.ServiceStatus;
import io.skep.swarm.health.SwarmOverview;
import io.skep.swarm.health.TaskFailures;
import io.skep.swarm.service.release.ReleaseSubject;
import io.skep.swarm.service.rollout.ScheduledJob;
import io.skep.swarm.service.task.TaskInfo;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * A service with its tasks.
 *
 * @param images those of the running tasks, or else that of the spec
 * @param sites the domains that a proxy passes on to it
 * @param update the engine's state for the current or last update; empty if there is none
 * @param tasks the unfinished tasks, and the failed ones of the task history
 * @param stack the name of the service's stack, or an empty string
 * @param releases the live release, followed by an unfinished one
 * @param definition the settings of the running service
 * @param obstacles one row for each node while a task waits for a node; otherwise empty
 */
record ServiceRow(
        String name,
        boolean managed,
        String mode,
        List<String> images,
        List<String> sites,
        List<String> ports,
        long running,
        long desired,
        String status,
        Tone tone,
        String update,
        Optional<SwarmOverview.Rollout> rollout,
        TaskFailures failures,
        List<TaskRow> tasks,
        String stack,
        List<SettingRow> definition,
        List<ObstacleRow> obstacles,
        Optional<ScheduleRow> schedule,
        List<ReleaseRow> releases) {

    /** A release of the service or of its stack. {@code user} is empty if its origin is unknown. */
    record ReleaseRow(String title, String user, Optional<Instant> time, String standing) {
        static ReleaseRow of(StackRelease each) {
            Optional<ReleaseOrigin> origin = each.release().origin();
            return new ReleaseRow(
                    each.release().title(),
                    origin.map(ReleaseOrigin::user).orElse(""),
                    origin.map(ReleaseOrigin::time),
                    each.standing().name().toLowerCase(Locale.ROOT));
        }
    }

    /** A job's schedule. {@code result} is empty until a run has ended. */
    record ScheduleRow(String text, String result, Optional<Instant> lastRun, Optional<Instant> nextRun) {
        static ScheduleRow of(ServiceStatus.Schedule schedule) {
            Optional<ScheduledJob.Result> last = schedule.job().last();
            return new ScheduleRow(
                    schedule.job().schedule().toString(),
                    last.map(ScheduledJob.Result::keyword).orElse(""),
                    last.map(ScheduledJob.Result::time),
                    schedule.next());
        }
    }

    /**
     * Why a node cannot take a waiting task. {@code hostId} is the ID of the node's {@link
     * HostRow}.
     */
    record ObstacleRow(String hostId, String reason) {}

    /**
     * A task of the service.
     *
     * @param hostId the ID of the host's {@link HostRow}; empty if the task's node is not in the
     *     state
     * @param current false once Swarm wants the task shut down or removed
     */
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

        /** Returns this task as it is once no manager responds. */
        TaskRow outdated(Set<String> stoppedHosts) {
            String known = stoppedHosts.contains(hostId) ? "stopped" : "unknown";
            return current
                    ? new TaskRow(
                            name, host, hostId, known, Tone.IDLE, /* current= */ true, Optional.empty(), "", image)
                    : this;
        }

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

    private record Verdict(String status, Tone tone, long running) {
        static Verdict of(ServiceStatus service, ClusterHealth health) {
            ServiceCondition condition = ServiceCondition.of(service);
            Tone tone = service.isDown() && health.operation().isEmpty()
                    ? Tone.ERROR
                    : Tone.of(health, Problem.SubjectKind.SERVICE, service.name())
                            .orElseGet(() -> toneOf(condition));
            return new Verdict(condition.word(), tone, service.running());
        }

        /** Tasks outlive the managers, so the last report tells only that those on stopped hosts have ended. */
        static Verdict withoutManager(ServiceStatus service, List<TaskRow> tasks, Set<String> stoppedHosts) {
            long stopped = tasks.stream()
                    .filter(task -> task.current() && stoppedHosts.contains(task.hostId()))
                    .count();
            return !service.isJob() && service.desired() > 0 && stopped >= service.running()
                    ? new Verdict(ServiceCondition.DOWN.word(), Tone.ERROR, 0)
                    : new Verdict("unknown", Tone.IDLE, Math.max(0, service.running() - stopped));
        }
    }

    static List<ServiceRow> list(SwarmOverview swarm, ClusterHealth health, SortedMap<Address, Resource> topology) {
        Map<String, Entries> declared = new HashMap<>();
        topology.values().stream()
                .filter(resource -> resource.address().is(Kinds.SERVICE))
                .forEach(resource -> declared.put(ObjectNames.dockerName(resource.address()), resource.spec()));
        boolean outdated = health.inputs().swarmError().isPresent();
        Set<String> stoppedHosts = stoppedHosts(health);
        Map<String, List<String>> sites = ProxiedSite.listIn(health.inputs().state()).stream()
                .collect(Collectors.groupingBy(
                        ProxiedSite::service, Collectors.mapping(ProxiedSite::domain, Collectors.toList())));
        Map<String, List<TaskRow>> tasks = swarm.tasks().stream()
                .filter(task -> !task.isFinished() || task.hasFailed())
                .collect(Collectors.groupingBy(
                        TaskInfo::service,
                        Collectors.mapping(
                                task -> outdated ? TaskRow.of(task).outdated(stoppedHosts) : TaskRow.of(task),
                                Collectors.toList())));
        Map<ReleaseSubject, List<ReleaseRow>> releases = StackRelease.listIn(
                        health.inputs().state())
                .stream()
                .collect(Collectors.groupingBy(
                        StackRelease::subject, Collectors.mapping(ReleaseRow::of, Collectors.toList())));
        return swarm.status().services().stream()
                .map(service -> {
                    List<TaskRow> own = tasks.getOrDefault(service.name(), List.of());
                    Verdict verdict =
                            outdated ? Verdict.withoutManager(service, own, stoppedHosts) : Verdict.of(service, health);
                    ServiceDetails details =
                            Objects.requireNonNull(swarm.details().get(service.name()));
                    return new ServiceRow(
                            service.name(),
                            service.managed(),
                            service.mode(),
                            service.shownImages(),
                            sites.getOrDefault(service.name(), List.of()),
                            swarm.ports().getOrDefault(service.name(), List.of()),
                            verdict.running(),
                            service.desired(),
                            verdict.status(),
                            verdict.tone(),
                            service.updateState(),
                            Optional.ofNullable(swarm.rollouts().get(service.name())),
                            service.failures(),
                            own,
                            details.stack(),
                            SettingRow.list(details.attributes(), declared.getOrDefault(service.name(), Entries.NONE)),
                            obstacles(details, swarm.status().nodes()),
                            service.schedule().map(ScheduleRow::of),
                            releases.getOrDefault(
                                    details.stack().isEmpty()
                                            ? new ReleaseSubject(/* isStack= */ false, service.name())
                                            : new ReleaseSubject(/* isStack= */ true, details.stack()),
                                    List.of()));
                })
                .toList();
    }

    private static Set<String> stoppedHosts(ClusterHealth health) {
        return health.hosts().stream()
                .filter(host -> health.inputs()
                        .cluster()
                        .filter(cluster -> cluster.reachability(host.address()).isStopped())
                        .isPresent())
                .map(host -> host.address().toString())
                .collect(Collectors.toSet());
    }

    private static List<ObstacleRow> obstacles(ServiceDetails details, List<NodeStatus> nodes) {
        return nodes.stream()
                .filter(_ -> !details.obstacles().isEmpty())
                .map(node -> new ObstacleRow(
                        node.host().map(Address::toString).orElse(node.id()),
                        details.obstacles().getOrDefault(node.id(), "")))
                .toList();
    }

    /**
     * Returns the tone of a service for which no problem is reported. Its condition may still be bad, because no
     * problem is reported while the service is being changed.
     */
    private static Tone toneOf(ServiceCondition condition) {
        return switch (condition) {
            case HEALTHY, COMPLETE, SCHEDULED -> Tone.OK;
            case NO_TASKS -> Tone.IDLE;
            default -> Tone.BUSY;
        };
    }
}
