package io.skep.swarm.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.ServiceUpdate;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Works out what a plan may do to one service. Has no side effects.
 *
 * <p>Tasks can move before a saved plan is applied, so the service counts as having tasks and data on every node that
 * its placement allows, and on any other node where a task was found. A command runs at once, so there only the
 * tasks that were found count.
 *
 * <p>For example, a service with a local volume may run on w1 and w2, and the plan drains w1. Its task may then move to
 * w2, so the forecast lists the volume as left behind, even if the task happens to be on w2 today.
 */
final class ServiceForecast {
    private final PlannedSwarm swarm;
    private final ServiceUpdate update;
    private final boolean managed;
    private final Optional<Set<String>> taskNodes;
    private final ServiceSpec before;
    private final ServiceSpec after;
    private final Placement placementBefore;
    private final Placement placementAfter;
    private final UsedObjects usedObjects;

    /** The nodes that may hold the service's data. */
    private final List<PlannedNode> holders;

    /** The holders that may be running the service's tasks before the plan. */
    private final List<PlannedNode> hosts;

    /** Creates a forecast. {@code taskNodes} has the IDs of the nodes that ran the tasks, if those were read. */
    ServiceForecast(PlannedSwarm swarm, ServiceUpdate update, boolean managed, Optional<List<String>> taskNodes) {
        this.swarm = swarm;
        this.update = update;
        this.managed = managed;
        this.taskNodes = taskNodes.map(Set::copyOf);
        this.before = ServiceSpec.of(update.before().orElse(Entries.NONE));
        this.after = ServiceSpec.of(update.after().orElse(Entries.NONE));
        this.usedObjects = new UsedObjects(swarm.context(), update, before, managed);
        this.placementBefore = swarm.placementOf(before);
        this.placementAfter = update.deploys() ? swarm.placementOf(after) : placementBefore;
        // A task stays on its node if only the platforms or the limit per node change, so those rule out no node.
        Placement lasting = new Placement(placementBefore.constraints(), List.of(), 0, placementBefore.claim());
        this.holders = update.before().isEmpty()
                ? List.of()
                : swarm.nodes().stream()
                        .filter(node -> hasTask(node) || isAllowedBy(lasting, node))
                        .toList();
        boolean runs = before.hasLastingTasks();
        boolean mayMoveFirst =
                !swarm.context().isCommand() || taskNodes.map(List::isEmpty).orElse(true);
        this.hosts = holders.stream()
                .filter(node -> hasTask(node) || (runs && mayMoveFirst && mayKeepTasks(node)))
                .toList();
    }

    private static boolean isAllowedBy(Placement placement, PlannedNode node) {
        return node.before().filter(state -> placement.capacityOf(state) > 0).isPresent();
    }

    private static boolean mayKeepTasks(PlannedNode node) {
        return node.before()
                .filter(state -> state.mayBe("active") || state.mayBe("pause"))
                .isPresent();
    }

    private boolean hasTask(PlannedNode node) {
        return taskNodes.filter(ids -> ids.contains(node.id())).isPresent();
    }

    ServiceImpact impact() {
        List<TaskStop> effects = effects();
        // Find the data that is tied to a node: the local mounts, except declared volumes and file server shares.
        List<String> mounted = new ArrayList<>(LocalVolumes.of(before).names());
        mounted.removeIf(name -> isTiedInPlace() || staysWithDeclaredVolume(name));
        if (hasLostHolder() || (update.after().isEmpty() && holders.stream().anyMatch(this::losesMachine))) {
            mounted.addAll(swarm.unmanagedFirstVolumes(update.address()));
        }
        SharedMounts shares =
                mounted.isEmpty() ? new SharedMounts(swarm.context(), List.of()) : SharedMounts.of(swarm.context());
        LocalVolumes volumes = new LocalVolumes(
                mounted.stream().filter(name -> !shares.covers(name, holders)).toList());
        Stream<Address> lostNodes = holders.stream()
                .filter(this::losesMachine)
                .filter(_ -> !volumes.isEmpty())
                .map(node -> node.address().host());
        List<String> attributes = new ArrayList<>(update.attributes());
        if (!usedObjects.replacedNetworks().isEmpty()
                && attributes.stream().noneMatch(name -> name.startsWith("network"))) {
            attributes.add("networks");
        }
        // Data on a file server is at risk too if the plan destroys that server.
        List<String> atRisk = mounted.stream()
                .filter(name -> volumes.names().contains(name)
                        || shares.lostServers(name).findAny().isPresent())
                .toList();
        Set<String> stranded = new LinkedHashSet<>(mayLeaveData(effects) ? volumes.names() : List.of());
        stranded.addAll(unmounted().names());
        tasks().erasedFiles().forEach(files -> stranded.add(ServiceImpact.ANONYMOUS + files.path()));
        List<Address> destroyedHosts = Stream.concat(lostNodes, mounted.stream().flatMap(shares::lostServers))
                .distinct()
                .toList();
        return new ServiceImpact(
                update.address(),
                managed,
                effects,
                attributes,
                atRisk,
                List.copyOf(stranded),
                destroyedHosts,
                isUnplaceable(effects),
                rollouts(),
                swarm.longGracePeriod(before, effects, interrupted()),
                serving(effects));
    }

    private Serving serving(List<TaskStop> effects) {
        boolean isUnplaceable = isUnplaceable(effects);
        FateForecast forecast = new FateForecast(
                swarm,
                before,
                ServiceSpec.of(tasks().replacingSpec()),
                hosts,
                taskNodes.map(_ -> taskHolders()),
                receivers(placementAfter),
                evicting(),
                isUnplaceable,
                isUnplaceable && swarm.capacities(placementAfter).isEmpty());
        return forecast.serving(effects);
    }

    private int rollouts() {
        long updates = swarm.context().effects().on(update.address(), Effect.StopsTasks.class).stream()
                .filter(stop -> stop.cause() == TaskStop.RESTART)
                .count();
        return Math.max(1, (int) updates + usedObjects.replacedNetworks().size());
    }

    TaskFilesForecast.Tasks tasks() {
        List<TaskStop> effects = effects();
        return new TaskFilesForecast.Tasks(
                swarm.context(),
                update,
                effects,
                () -> hosts.stream().filter(node -> managed && (hasTask(node) || taskNodes.isEmpty())),
                () -> Stream.of(interrupted(), evicting(), replacedOn(effects)).flatMap(List::stream));
    }

    private List<TaskStop> effects() {
        List<TaskStop> effects = new ArrayList<>();
        if (managed && update.before().isPresent()) {
            swarm.context()
                    .effects()
                    .on(update.address(), Effect.StopsTasks.class)
                    .forEach(stop -> effects.add(stop.cause()));
        }
        if (update.before().isEmpty() || effects.contains(TaskStop.REMOVE) || effects.contains(TaskStop.REPLACE)) {
            return effects;
        }
        if (!LocalVolumes.of(before).isEmpty() && isTiedInPlace()) {
            // The new constraint names the node that the task is on.
            effects.remove(TaskStop.RELOCATE);
        }
        if (!usedObjects.replacedNetworks().isEmpty()) {
            effects.add(TaskStop.RESTART);
        }
        if (usedObjects.isPausedForVolume()) {
            effects.add(TaskStop.PAUSE);
        }
        if (!evicting().isEmpty()) {
            effects.add(TaskStop.RELOCATE);
        }
        if (!interrupted().isEmpty()) {
            effects.add(TaskStop.RESCHEDULE);
        }
        if (!hosts.isEmpty() && usedObjects.losesClusterVolume()) {
            effects.add(TaskStop.DETACH);
        }
        return effects;
    }

    /** Returns the nodes that go out of service under the service's tasks. */
    List<PlannedNode> interrupted() {
        return hosts.stream().filter(swarm::isInterrupted).toList();
    }

    /**
     * Returns the nodes whose change may make the swarm's constraint enforcer stop a task. The service's own update can
     * come before or after that change, so both its old and its new constraints count.
     */
    List<PlannedNode> evicting() {
        return hosts.stream()
                .filter(node -> node.mayStopSatisfying(placementBefore)
                        || node.mayStopSatisfying(placementAfter)
                        || isStrayOn(node))
                .toList();
    }

    /**
     * Returns whether the node already breaks the service's constraints, and the plan changes the
     * node or its engine. A task survives on such a node only until the node is next updated or
     * activated.
     */
    private boolean isStrayOn(PlannedNode node) {
        return node.before().filter(placementBefore::satisfiesConstraints).isEmpty()
                && (swarm.context().effects().has(node.address(), Effect.UpdatesNode.class)
                        || !(swarm.context().change(node.address()) instanceof Change.NoOp
                                && swarm.context().change(node.address().engine()) instanceof Change.NoOp));
    }

    private boolean losesMachine(PlannedNode node) {
        return swarm.context().effects().has(node.address().host(), Effect.DeletesMachine.class);
    }

    /**
     * Returns the <em>released</em> servers that may hold the service's data. A server is released
     * if the plan removes or replaces its host but does not delete the machine, as with the {@code
     * generic} driver.
     */
    List<PlannedNode> releasedHolders() {
        return holders.stream()
                .filter(node -> node.hostDestroyed() && !losesMachine(node))
                .toList();
    }

    /** Returns the nodes that may hold the service's data, if none of their hosts answers. Otherwise returns none. */
    List<PlannedNode> silentHolders() {
        boolean areAllSilent = holders.stream()
                .allMatch(node ->
                        swarm.context().reachability(node.address().host()).isSilent());
        return areAllSilent ? holders : List.of();
    }

    /**
     * Returns whether the service is constrained to the hostname of a {@linkplain #releasedHolders
     * released} server, and to no remaining node's. The released server keeps its name, so a
     * successor is not expected to have that name.
     */
    boolean isPinnedToReleasedServer() {
        return Placement.of(after).constraints().stream()
                .filter(constraint -> constraint.mustEqual() && constraint.isAboutHostname())
                .anyMatch(this::matchesOnlyReleasedServer);
    }

    private boolean matchesOnlyReleasedServer(Constraint pin) {
        boolean matchesReleased = releasedHolders().stream()
                .flatMap(node -> node.before().stream())
                .anyMatch(pin::mustMatch);
        boolean matchesRemaining =
                swarm.nodes().stream().flatMap(node -> node.after().stream()).anyMatch(pin::mustMatch);
        return matchesReleased && !matchesRemaining;
    }

    /** Returns the warning for a service of the topology whose constraints no node meets, even if the plan leaves it as it is. */
    Optional<Diagnostic> unmetConstraints() {
        return managed && update.after().isPresent()
                ? new UnmetConstraints(swarm).warning(update.address(), after)
                : Optional.empty();
    }

    /** Returns the node of a single task that could move away from data that it writes, if the run is meant to keep it there. */
    Optional<PlannedNode> nodeToHold() {
        List<PlannedNode> found = taskHolders();
        SharedMounts shares = SharedMounts.of(swarm.context());
        boolean isHeld = managed
                && hasOneTask()
                && found.size() == 1
                && holders.size() > 1
                && !found.getFirst().hostDestroyed()
                && LocalVolumes.of(before).names().stream()
                        .anyMatch(name -> LocalVolumes.isWritten(before, name) && !shares.covers(name, holders))
                && (swarm.context().isCommand()
                        || (update.deploys() && receivers(placementAfter).equals(found)));
        return isHeld ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** Returns whether the service's task stays on the node that it is on, whatever else happens. A command holds only what it restarts. */
    private boolean isTiedInPlace() {
        PlanContext context = swarm.context();
        List<PlannedNode> found = taskHolders();
        if (context.isCommand()) {
            return context.effects().on(update.address(), Effect.StopsTasks.class).stream()
                            .anyMatch(stop -> stop.cause() == TaskStop.RESTART)
                    && nodeToHold().isPresent();
        }
        return update.deploys()
                && found.size() == 1
                && receivers(placementAfter).equals(found)
                && (nodeToHold().isPresent()
                        || (!swarm.isInterrupted(found.getFirst()) && evicting().isEmpty()));
    }

    /** Returns whether the plan ties the service to a volume whose data its tasks already use. */
    private boolean staysWithDeclaredVolume(String name) {
        return taskNodes.isPresent()
                && after.constraints().contains(LocalVolumeSpec.constraint(name))
                && usedObjects.holderOf(name).stream()
                        .anyMatch(host -> taskHolders().stream().allMatch(node -> handsOn(node, host)));
    }

    /** A host that leaves hands its volumes on first, and the move adds the constraint. */
    private boolean handsOn(PlannedNode node, Address holder) {
        return node.address().equals(holder.node())
                && (!swarm.isInterrupted(node)
                        || node.hostDestroyed()
                        || node.after().isEmpty());
    }

    private List<PlannedNode> taskHolders() {
        return holders.stream().filter(this::hasTask).toList();
    }

    /** Returns whether the service writes to one of these sources. */
    boolean writesTo(List<String> sources) {
        return sources.stream().anyMatch(source -> LocalVolumes.isWritten(before, source));
    }

    /** Returns whether the service has one lasting task, which then has all of its data. */
    boolean hasOneTask() {
        return LocalVolumes.hasOneTask(before) && !before.mode().isJob();
    }

    boolean isGlobal() {
        return before.mode().isGlobal();
    }

    /** Returns whether the user has given up the host that seems to have the service's data, or that host is gone. A command may be the repair for a silent one. */
    boolean hasLostHolder() {
        List<PlannedNode> found = taskHolders();
        return (found.isEmpty() ? holders : found)
                .stream()
                        .map(node -> swarm.context().reachability(node.address().host()))
                        .anyMatch(host -> host.isLost()
                                || host instanceof Reachability.Absent
                                || (swarm.context().isCommand() && host.isSilent()));
    }

    /** Returns the local data that the service no longer mounts after the apply. */
    LocalVolumes unmounted() {
        // Leave out a declared volume in two cases. If the plan removes the volume, that is reported as a loss
        // instead. If the plan removes the service, skep still manages the volume.
        return new LocalVolumes(LocalVolumes.unmountedBy(before, after).names().stream()
                .filter(name -> !before.constraints().contains(LocalVolumeSpec.constraint(name))
                        || (update.after().isPresent()
                                && !LocalVolumeSpec.desiredNamed(swarm.context(), name)
                                        .isEmpty()))
                .toList());
    }

    /**
     * Returns whether a mount's source is unknown until apply, so that {@link #unmounted} may list
     * data that stays mounted.
     */
    boolean hasUnknownMountSource() {
        return after.mounts().stream().anyMatch(mount -> mount.source().isUnknown());
    }

    /** Returns whether a task may start on another node than the one with its data, or stop while others run on. */
    boolean mayLeaveData(List<TaskStop> effects) {
        if (update.after().isEmpty()) {
            return false;
        }
        if (!releasedHolders().isEmpty()) {
            return true;
        }
        List<PlannedNode> receivers = receivers(placementAfter);
        if (isResumed(receivers)) {
            return holders.isEmpty() ? swarm.nodes().size() > 1 : canMove(holders, receivers);
        }
        if (before.mode().isGlobal() && after.mode().isGlobal()) {
            // The tasks of a global service never move, but one may end while another starts on a further node.
            return !hosts.containsAll(receivers) && hosts.stream().anyMatch(this::mayEndForGood);
        }
        // A task can move when its node is interrupted or evicts it, under the new or the old
        // placement, or when the update replaces it. Scaling down can stop the task on the node
        // with the data.
        List<PlannedNode> displacing =
                Stream.concat(interrupted().stream(), evicting().stream()).toList();
        return canMove(displacing, receivers)
                || canMove(displacing, receivers(placementBefore))
                || canMove(replacedOn(effects), receivers)
                || (effects.contains(TaskStop.SCALE_DOWN) && after.hasLastingTasks() && hosts.size() > 1);
    }

    /** Returns whether the plan gives tasks to a service that has none, because it was scaled to 0 or had no node. */
    private boolean isResumed(List<PlannedNode> receivers) {
        boolean idle = taskNodes.map(Set::isEmpty).orElse(hosts.isEmpty());
        return idle
                && after.hasLastingTasks()
                && !receivers.isEmpty()
                && (update.deploys() || !receivers.stream().allMatch(this::couldTakeTasksBefore));
    }

    private boolean couldTakeTasksBefore(PlannedNode node) {
        return node.before()
                .filter(state -> state.mayBe("active") && placementBefore.capacityOf(state) > 0)
                .isPresent();
    }

    /**
     * Returns whether the node may lose its task permanently: it leaves, is drained, or breaks a
     * constraint.
     */
    private boolean mayEndForGood(PlannedNode node) {
        return node.after()
                        .filter(state -> !state.mayBe("drain") && placementAfter.satisfiesConstraints(state))
                        .isEmpty()
                || node.mayStopSatisfying(placementAfter);
    }

    /**
     * Returns the nodes on which the service's own update replaces tasks. Unlike the rest of the
     * forecast, this considers only the nodes where tasks were found, if any were. Otherwise,
     * constraining a service to the node that has its data would look like a risk to that data.
     */
    private List<PlannedNode> replacedOn(List<TaskStop> effects) {
        List<PlannedNode> found = taskHolders();
        List<PlannedNode> foundOrPossible = found.isEmpty() ? hosts : found;
        List<PlannedNode> running = before.mode().isJob() ? holders : foundOrPossible;
        if (effects.contains(TaskStop.RESTART) || effects.contains(TaskStop.REPLACE)) {
            return running;
        }
        // The update does not restart every task. It replaces only those whose node may break the
        // new constraints.
        Placement exact = Placement.of(after);
        return update.attributes().isEmpty()
                ? List.of()
                : running.stream()
                        .filter(node -> !after.givenConstraints().isComplete()
                                || !node.states().allMatch(exact::satisfiesConstraints))
                        .toList();
    }

    /** Returns the nodes that may be given a task of the service during the apply. */
    private List<PlannedNode> receivers(Placement placement) {
        return swarm.nodes().stream().filter(node -> node.mayReceive(placement)).toList();
    }

    /**
     * Returns whether a task can move from a node in {@code from} to a different node in {@code
     * to}.
     */
    private static boolean canMove(List<PlannedNode> from, List<PlannedNode> to) {
        return from.stream()
                .anyMatch(origin ->
                        to.stream().anyMatch(target -> !target.address().equals(origin.address())));
    }

    /**
     * Returns whether some task will have no node after the apply. Returns false if the plan
     * neither deploys the service nor stops any of its tasks.
     */
    private boolean isUnplaceable(List<TaskStop> effects) {
        if (update.after().isEmpty()
                || !after.hasLastingTasks()
                || (!update.deploys() && effects.isEmpty())
                || swarm.nodes().stream().noneMatch(node -> node.after().isPresent())) {
            return false;
        }
        if (isPinnedToReleasedServer()) {
            return true;
        }
        long capacity = swarm.capacities(update.deploys() ? swarm.expectedPlacementOf(after) : placementAfter).stream()
                .mapToLong(Long::longValue)
                .sum();
        if (!effects.contains(TaskStop.RESTART) && !effects.contains(TaskStop.REPLACE)) {
            // A paused node takes no tasks, but keeps those that it has.
            capacity += hosts.stream()
                    .filter(node -> !swarm.isInterrupted(node))
                    .flatMap(node -> node.after().stream())
                    .filter(state -> state.mayBe("pause"))
                    .mapToLong(placementAfter::capacityOf)
                    .sum();
        }
        return after.mode().isGlobal()
                ? capacity == 0 && (update.deploys() || !hosts.isEmpty())
                : capacity < after.knownReplicas().orElse(0L);
    }
}
