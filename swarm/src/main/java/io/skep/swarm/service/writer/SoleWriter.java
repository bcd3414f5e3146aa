package io.skep.swarm.service.writer;

import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Tells whether each task of a service is the only one to write to its local volumes and bind mounts. Has no side effects. */
public final class SoleWriter {

    /**
     * Swarm waits one minute for an old task, and then starts the new one. Within that minute the node must also get the order, take
     * the task out of the load balancer, which takes two seconds, and kill it.
     *
     * <p>Source: {@code defaultOldTaskTimeout} in SwarmKit's manager/orchestrator/restart/restart.go.
     */
    private static final Duration LONGEST_AWAITED_PERIOD = Duration.ofSeconds(55);

    private SoleWriter() {}

    /** Returns whether a task with this grace period may still run when Swarm stops waiting for it. */
    static boolean outlastsSwarm(Duration gracePeriod) {
        return gracePeriod.compareTo(LONGEST_AWAITED_PERIOD) > 0;
    }

    /** Returns whether a service is a sole writer whose tasks may outlast Swarm's wait. */
    public static boolean isSlow(SwarmService service, Duration defaultPeriod) {
        return outlastsSwarm(service.template().stopGracePeriod(defaultPeriod))
                && !exclusive(service).isEmpty();
    }

    /** Returns the names of the local volumes and the paths of the bind mounts that a task can write to. */
    public static List<String> written(TaskTemplate template) {
        return template.mounts().stream()
                .filter(mount -> !mount.readOnly() && LocalVolumes.isLocal(mount))
                .map(TaskTemplate.Mount::source)
                .toList();
    }

    /** Does the same for a service's attributes. */
    public static List<String> written(ServiceSpec service) {
        List<String> readOnly = sources(service, true);
        List<String> writable = sources(service, false);
        return LocalVolumes.unmountedBy(service, ServiceSpec.of(Entries.NONE)).names().stream()
                .filter(source -> writable.contains(source) || !readOnly.contains(source))
                .toList();
    }

    private static List<String> sources(ServiceSpec service, boolean readOnly) {
        return service.mounts().stream()
                .filter(mount -> mount.readOnly().is(true) == readOnly)
                .flatMap(mount -> mount.source().known().stream())
                .toList();
    }

    /** Returns the written data that no two of a service's tasks share. */
    public static List<String> exclusive(ServiceSpec service) {
        boolean onePerNode = service.mode().isGlobal()
                || service.replicas().mayBe(1L)
                || service.maxPerNode().is(1L);
        return service.hasLastingTasks() ? exclusive(written(service), onePerNode) : List.of();
    }

    /** Does the same for a service in the swarm. */
    public static List<String> exclusive(SwarmService service) {
        long replicas = service.replicas().orElse(1L) - service.surgeReplicas();
        return service.mode().isJob() || replicas == 0
                ? List.of()
                : exclusive(
                        written(service.template()),
                        replicas == 1 || service.template().maxPerNode() == 1);
    }

    /** Swarm expands a template such as {@code data-{{.Task.Slot}}} to another name for each replica. */
    private static List<String> exclusive(List<String> written, boolean onePerNode) {
        return written.stream()
                .filter(source -> onePerNode || source.contains(".Task."))
                .toList();
    }

    /** Returns whether the scheduler keeps a new task off the node until the old one has ended, because both need one port. */
    static boolean waitsForPort(Placement before, Placement after) {
        return !Collections.disjoint(before.claim().hostPorts(), after.claim().hostPorts());
    }

    /** Returns whether a {@link WriterUpdate} between these attributes stops all tasks before it starts the first new one. */
    public static boolean stopsForUpdate(ServiceSpec before, ServiceSpec after, Duration defaultPeriod) {
        return !exclusive(after).isEmpty()
                && !after.update().startsFirst()
                && outlastsSwarm(before.stopGracePeriod().known().orElse(defaultPeriod))
                && !waitsForPort(Placement.of(before), Placement.of(after));
    }
}
