package io.skep.swarm.impact;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.TaskStop;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.writer.SoleWriter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Works out whether a service keeps serving while a plan stops its tasks. It does not count on the extra tasks that a drain may
 * start first, because only the drain's step knows of those.
 *
 * @param hosts the nodes that may be running its tasks
 * @param found those of them on which tasks were found; empty if the tasks were not read
 * @param receivers the nodes that may be given a task
 * @param evicting the nodes that may stop meeting its constraints
 * @param unplaceable whether the nodes cannot run all its tasks after the apply
 * @param hasNoNode whether they can run none of them
 */
record FateForecast(
        PlannedSwarm swarm,
        ServiceSpec before,
        ServiceSpec after,
        List<PlannedNode> hosts,
        Optional<List<PlannedNode>> found,
        List<PlannedNode> receivers,
        List<PlannedNode> evicting,
        boolean unplaceable,
        boolean hasNoNode) {

    Serving serving(List<TaskStop> causes) {
        Map<TaskStop, ServiceFate> fates = new EnumMap<>(TaskStop.class);
        causes.forEach(cause -> fates.put(cause, of(cause)));
        // A volume leaves a host before that host is replaced, so its service does not wait for the host.
        if (causes.contains(TaskStop.PAUSE) && interrupted().stream().allMatch(PlannedNode::hostDestroyed)) {
            fates.replace(TaskStop.RESCHEDULE, ServiceFate.WAITS_FOR_VOLUME, ServiceFate.PAUSED);
        }
        boolean canMove = Stream.of(
                        ServiceFate.SERVES_ELSEWHERE, ServiceFate.MAY_MOVE_WITH_GAP, ServiceFate.MOVES_WITH_GAP)
                .anyMatch(fate -> fate == fates.get(TaskStop.RESCHEDULE));
        return new Serving(
                fates,
                interrupted().stream().map(node -> node.address().host()).toList(),
                before.update().startsFirst() && after.update().startsFirst(),
                canMove && !before.mode().isGlobal() && !unplaceable);
    }

    private List<PlannedNode> interrupted() {
        return hosts.stream().filter(swarm::isInterrupted).toList();
    }

    private ServiceFate of(TaskStop cause) {
        if (cause == TaskStop.REMOVE) {
            return ServiceFate.REMOVED;
        } else if (before.mode().isJob()) {
            return ofJob(cause);
        } else if (!before.hasLastingTasks() || found.filter(List::isEmpty).isPresent()) {
            return ServiceFate.IDLE;
        }
        return switch (cause) {
            case REMOVE -> ServiceFate.REMOVED;
            case REPLACE -> ServiceFate.RECREATED;
            case PAUSE -> ServiceFate.PAUSED;
            case DETACH -> ServiceFate.DETACHED;
            case SCALE_DOWN -> after.hasLastingTasks() ? ServiceFate.SCALED_DOWN : ServiceFate.SCALED_TO_ZERO;
            case RESTART ->
                SoleWriter.stopsForUpdate(before, after, swarm.defaultGracePeriod()) && !hasNoNode
                        ? ServiceFate.STOPS_FIRST
                        : ofRollingUpdate();
            case RELOCATE -> ofNewPlacement();
            case RESCHEDULE -> ofNodeOutage();
        };
    }

    private ServiceFate ofJob(TaskStop cause) {
        if (cause != TaskStop.RESTART && cause != TaskStop.REPLACE) {
            return ServiceFate.JOB_INTERRUPTED;
        }
        return after.schedule().isPresent() ? ServiceFate.IDLE : ServiceFate.JOB_RUNS;
    }

    private ServiceFate ofRollingUpdate() {
        if (!after.hasLastingTasks()) {
            return ServiceFate.SCALED_TO_ZERO;
        } else if (after.update().startsFirst()) {
            return ServiceFate.STARTS_FIRST;
        }
        Optional<Long> tasks = oldTasksThatStay();
        if (tasks.isEmpty()
                || after.update().order().isUnknown()
                || after.update().parallelism().isUnknown()) {
            return ServiceFate.UNKNOWN;
        }
        // Swarm takes a parallelism of 0 to mean all tasks at once.
        long atOnce = after.update().parallelism().known().orElse(1L);
        if (atOnce > 0 && atOnce < tasks.get()) {
            return ServiceFate.ROLLS;
        }
        return hasNoNode ? ServiceFate.LOSES_NODES : ServiceFate.STOPS_FIRST;
    }

    /** Returns how many tasks the update replaces one after the other, or empty if that is unknown. */
    private Optional<Long> oldTasksThatStay() {
        if (after.mode().isGlobal()) {
            return Optional.of((long) found.orElse(hosts).size());
        }
        return after.knownReplicas()
                .map(replicas -> Math.min(replicas, before.knownReplicas().orElse(1L)));
    }

    /** The service's own new constraints replace tasks by a rolling update, but a changed node loses its tasks at once. */
    private ServiceFate ofNewPlacement() {
        if (hasNoNode) {
            return after.update().startsFirst() && evicting.isEmpty()
                    ? ServiceFate.STARTS_FIRST
                    : ServiceFate.LOSES_NODES;
        } else if (!evicting.isEmpty()) {
            boolean keepsSome = found.filter(nodes -> !evicting.containsAll(nodes) && nodes.size() > 1)
                    .isPresent();
            return keepsSome ? ServiceFate.SERVES_ELSEWHERE : ServiceFate.MAY_MOVE_WITH_GAP;
        }
        ServiceFate ifAllMove = ofRollingUpdate();
        return ifAllMove == ServiceFate.STOPS_FIRST ? ServiceFate.MAY_MOVE_WITH_GAP : ifAllMove;
    }

    private ServiceFate ofNodeOutage() {
        List<PlannedNode> interrupted = interrupted();
        List<PlannedNode> refuges =
                receivers.stream().filter(this::staysAvailable).toList();
        boolean hasNowhereToGo = refuges.isEmpty() || (refuges.size() == 1 && interrupted.containsAll(refuges));
        if (hasNowhereToGo && interrupted.containsAll(found.orElse(hosts))) {
            return ofTiedService(interrupted);
        } else if (before.mode().isGlobal()) {
            return hosts.size() > outagesAtOnce(interrupted)
                    ? ServiceFate.SERVES_ELSEWHERE
                    : ServiceFate.MAY_MOVE_WITH_GAP;
        }
        List<PlannedNode> running = found.orElse(List.of());
        if (running.size() == 1 && interrupted.containsAll(running)) {
            return ServiceFate.MOVES_WITH_GAP;
        }
        // Tasks that have moved stay where they are. With too few nodes, they all end up on the one that goes down
        // next.
        long atOnce = outagesAtOnce(interrupted);
        boolean staysSpread = interrupted.size() == atOnce || refuges.size() - atOnce > atOnce;
        return running.size() > atOnce && staysSpread ? ServiceFate.SERVES_ELSEWHERE : ServiceFate.MAY_MOVE_WITH_GAP;
    }

    private ServiceFate ofTiedService(List<PlannedNode> interrupted) {
        if (interrupted.stream().allMatch(node -> node.after().isEmpty())) {
            return ServiceFate.LOSES_NODES;
        }
        return LocalVolumeSpec.declaredIn(before).isEmpty() ? ServiceFate.WAITS_FOR_NODE : ServiceFate.WAITS_FOR_VOLUME;
    }

    /** Returns whether a node can take tasks, except during an outage from which it returns. */
    private boolean staysAvailable(PlannedNode node) {
        return node.after().filter(state -> state.mayBe("active")).isPresent()
                && !swarm.context().reachability(node.address().host()).isSilent()
                && !swarm.context().effects().has(node.address().host(), Effect.StopsMachine.class);
    }

    /** The nodes that return go down in batches. Those that do not may all be down together. */
    private long outagesAtOnce(List<PlannedNode> interrupted) {
        long leaving =
                interrupted.stream().filter(node -> !staysAvailable(node)).count();
        long batch = SwarmSpec.desired(swarm.context()).upgrade().batch();
        return leaving + Math.min(batch, interrupted.size() - leaving);
    }
}
