package io.skep.swarm.node.drain;

import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.settings.UpgradePolicy;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Moves the tasks off a node, for {@link DrainForUpgrade} and {@link DrainManually}. The evacuation is complete when as
 * many tasks run on other nodes as ran in total before.
 *
 * <p>Swarm stops a drained task before it starts the replacement. To avoid that gap, a service may <em>surge</em>: skep
 * scales it up before the drain, and scales it down again once the node is set to drain. If no other node can run the
 * extra tasks, the node is not drained, unless the user forces it.
 *
 * @param address the address of the node
 * @param surge which services may start extra tasks, as defined by {@link UpgradePolicy}
 */
public record TaskEvacuation(Address address, String surge, TaskEvacuation.DrainReason drainReason) {

    /** The outcome of a drain that is refused because a service would lose tasks without getting replacements. */
    static final String REFUSED = "refused";

    public static final String LOSS_ADVICE =
            "Change the restart policy and apply that first, or accept the loss with `skep drain -force HOST`";

    /**
     * Drains the node, and returns the services whose tasks cannot be scheduled on another node. If there is one, the others are not
     * awaited for long. They may need it, as an application needs its database, and then cannot start until the node is back.
     */
    List<ReplicaStatus> evacuate(ApplyContext context, String nodeId, PreDrainSnapshot snapshot)
            throws RemoteException, InterruptedException {
        // Undo any surge that an interrupted run left behind.
        recordedSurge(context, nodeId).scaleDown(context);
        Surge extraTasks = neededSurge(context, nodeId);
        if (!extraTasks.services().isEmpty()) {
            extraTasks = startSurge(context, nodeId, snapshot);
        }
        setAvailability(context, nodeId, "drain");
        extraTasks.scaleDown(context);
        return new ReplicaWaiter(context, drainReason, /* endsAtFirstUnschedulable= */ true)
                        .awaitAll(
                                address.label() + ": the node's tasks did not move to other nodes",
                                status -> status.runningOn(nodeId) == 0
                                        && status.runningElsewhere(nodeId) >= snapshot.requiredTasks(status))
                        .stream()
                        .filter(service -> service.schedulingError().isPresent())
                        .toList();
    }

    /** Returns a message for each service that would permanently lose tasks if the node were drained. */
    static List<String> losses(ApplyContext context, String nodeId) throws RemoteException, InterruptedException {
        return Managers.execute(context, manager -> ReplicaStatus.of(manager, context)).stream()
                .flatMap(service -> service.lossOn(nodeId).stream())
                .toList();
    }

    /** Returns the surge that the services' labels record, which an interrupted run may have left. */
    static Surge recordedSurge(ApplyContext context, String nodeId) throws RemoteException, InterruptedException {
        List<ReplicaStatus> labeled = Managers.execute(context, manager -> ReplicaStatus.of(manager, context)).stream()
                .filter(service -> service.surges().containsKey(nodeId))
                .toList();
        return new Surge(nodeId, labeled);
    }

    static void setAvailability(ApplyContext context, String nodeId, String availability)
            throws RemoteException, InterruptedException {
        Managers.execute(
                context, manager -> manager.updateNode(nodeId, current -> current.put("Availability", availability)));
    }

    private boolean maySurge(ReplicaStatus service) {
        return service.managed()
                && service.irreplaceable().isEmpty()
                && switch (surge) {
                    case UpgradePolicy.ALL -> true;
                    case UpgradePolicy.START_FIRST -> service.startsFirst();
                    default -> false;
                };
    }

    private Surge neededSurge(ApplyContext context, String nodeId) throws RemoteException, InterruptedException {
        List<ReplicaStatus> lacking = Managers.execute(context, manager -> ReplicaStatus.of(manager, context)).stream()
                .filter(service -> lacksExtraTasks(service, nodeId))
                .toList();
        // An extra task of a service that stays with its data could run nowhere else.
        Set<String> tied = lacking.isEmpty() ? Set.of() : Managers.execute(context, DisplacedService::stayingWithData);
        return new Surge(
                nodeId,
                lacking.stream().filter(service -> !tied.contains(service.id())).toList());
    }

    private boolean lacksExtraTasks(ReplicaStatus service, String nodeId) {
        return maySurge(service) && service.runningOn(nodeId) > service.surges().getOrDefault(nodeId, 0L);
    }

    /**
     * Pauses the node, starts the extra tasks on other nodes, and returns the surge once they run. On a failure, undoes
     * the surge and restores the node's availability.
     *
     * <p>The surge is recomputed until it covers every task on the node. A task that was assigned to the node just
     * before the pause may start only after the tasks were counted. That happens when another node is drained at the
     * same time.
     */
    private Surge startSurge(ApplyContext context, String nodeId, PreDrainSnapshot snapshot)
            throws RemoteException, InterruptedException {
        setAvailability(context, nodeId, "pause");
        try {
            for (Surge needed = neededSurge(context, nodeId);
                    !needed.services().isEmpty();
                    needed = neededSurge(context, nodeId)) {
                needed.scaleUp(context);
                awaitSurge(context, nodeId, snapshot);
            }
            return recordedSurge(context, nodeId);
        } catch (RemoteException e) {
            recordedSurge(context, nodeId).scaleDown(context);
            setAvailability(context, nodeId, snapshot.availability());
            throw e;
        }
    }

    /**
     * Waits until each surged service has enough tasks on other nodes. A service that has gained a task on this node in
     * the meantime is not waited for, because {@link #startSurge} must scale it up again first.
     */
    private void awaitSurge(ApplyContext context, String nodeId, PreDrainSnapshot snapshot)
            throws RemoteException, InterruptedException {
        List<ReplicaStatus> unschedulable = new ReplicaWaiter(
                        context, drainReason, /* endsAtFirstUnschedulable= */ false)
                .awaitAll(
                        address.label() + ": the replacements for the node's tasks did not start",
                        status -> !status.surges().containsKey(nodeId)
                                || lacksExtraTasks(status, nodeId)
                                || status.stayingWithout(nodeId) >= snapshot.requiredTasks(status));
        for (ReplicaStatus service : unschedulable) {
            if (drainReason != DrainReason.FORCED
                    && service.runningElsewhere(nodeId) < snapshot.requiredTasks(service)) {
                throw noCapacityError(service);
            }
            context.warnNow(
                    WORKLOAD_DISRUPTED,
                    "service " + service.name() + " may run fewer than " + service.replicas()
                            + " tasks, because the other nodes cannot take those of all nodes that are drained at once");
        }
    }

    private RemoteException noCapacityError(ReplicaStatus service) {
        String message = address.label() + " was not drained: service " + service.name()
                + " starts new tasks first, but no other node can run an extra task"
                + service.schedulingError().map(reason -> " (" + reason + ")").orElse("")
                + drainReason.capacityAdvice;
        return switch (drainReason) {
            case ENGINE -> new RemoteException(message, /* retryable= */ false);
            case DRAIN, FORCED -> new ConvergenceException(message, REFUSED);
        };
    }

    /** Why a node is drained. Determines the advice that is shown when the drain fails. */
    public enum DrainReason {
        /** An apply changes the node's engine, and the node accepts tasks again afterward. */
        ENGINE(
                ". The upgrade has stopped. Fix the problem, or revert the change in the topology",
                ". The upgrade has stopped. Add capacity for an extra task, or set upgrade { surge = \"none\" } in the swarm"
                        + " block"),
        /** The user requested the drain. */
        DRAIN(
                ". Fix the problem, or run `skep activate` to put the node back in service",
                ". Add capacity for an extra task, or run `skep drain` with -surge=none to stop the node's tasks first"),
        /** The user requested the drain, and accepts that services are short of tasks. */
        FORCED(DRAIN.timeoutAdvice, DRAIN.capacityAdvice);

        /** Appended to a message when tasks do not start on other nodes. */
        private final String timeoutAdvice;

        /** Appended to a message when no node can run an extra task. */
        private final String capacityAdvice;

        DrainReason(String timeoutAdvice, String capacityAdvice) {
            this.timeoutAdvice = timeoutAdvice;
            this.capacityAdvice = capacityAdvice;
        }
    }

    /**
     * Temporarily scales up the services on a node that is about to be drained, by the number of tasks that each has there.
     * This is needed because Swarm stops a drained task before it starts the replacement. Only services that this state
     * created or imported are scaled.
     *
     * <p>A label on each service records the number of extra replicas. That makes the operation safe after a lost response
     * or an interrupted run, and when several nodes are drained at once.
     *
     * @param nodeId the ID of the node that is being drained
     * @param services the status of the services before the surge
     */
    record Surge(String nodeId, List<ReplicaStatus> services) {

        /**
         * Adds the extra replicas that the label does not record yet, and records them.
         */
        void scaleUp(ApplyContext context) throws RemoteException, InterruptedException {
            for (ReplicaStatus service : services) {
                long extra = service.runningOn(nodeId);
                context.progress(
                        "scaling up service " + service.name() + " by " + extra + " before the node is drained");
                updateReplicas(context, service, (replicas, labels) -> {
                    long added = labels.path(labelKey()).asLong(0);
                    labels.put(labelKey(), Long.toString(extra));
                    return replicas - added + extra;
                });
            }
        }

        /**
         * Removes the extra replicas that the labels record. When scaling down, Swarm first removes tasks that are not
         * running.
         */
        void scaleDown(ApplyContext context) throws RemoteException, InterruptedException {
            for (ReplicaStatus service : services) {
                updateReplicas(context, service, (replicas, labels) -> {
                    long extra = labels.path(labelKey()).asLong(0);
                    labels.remove(labelKey());
                    return replicas - extra;
                });
            }
        }

        /** Computes the new replica count from the current one. May also modify the labels. */
        private interface ReplicaUpdate {
            long apply(long replicas, ObjectNode labels);
        }

        private String labelKey() {
            return OwnerLabels.SURGE_PREFIX + nodeId;
        }

        @RequiresEffect({Effect.DrainsNode.class, Effect.ReturnsNode.class})
        private static void updateReplicas(ApplyContext context, ReplicaStatus service, ReplicaUpdate update)
                throws RemoteException, InterruptedException {
            Managers.execute(context, manager -> {
                if (SwarmService.find(manager, service.id()).isPresent()) {
                    manager.updateService(service.id(), spec -> {
                        ObjectNode replicated = spec.withObject("/Mode/Replicated");
                        long current = replicated.path("Replicas").asLong(0);
                        replicated.put("Replicas", update.apply(current, spec.withObjectProperty("Labels")));
                        return spec;
                    });
                }
                return true;
            });
        }
    }

    /**
     * Waits until services meet a condition, or until it is clear that no node can run their tasks. Use each instance only
     * once.
     */
    private static final class ReplicaWaiter {

        private static final Duration TIMEOUT = Duration.ofMinutes(5);
        private static final Duration UNSCHEDULABLE_GRACE_PERIOD = Duration.ofSeconds(15);

        private final ApplyContext context;
        private final DrainReason drainReason;
        private final boolean endsAtFirstUnschedulable;

        /** Since when the services that are still awaited have had scheduling errors; empty if that is not the case. */
        private Optional<Instant> unschedulableSince = Optional.empty();

        ReplicaWaiter(ApplyContext context, DrainReason drainReason, boolean endsAtFirstUnschedulable) {
            this.endsAtFirstUnschedulable = endsAtFirstUnschedulable;
            this.context = context;
            this.drainReason = drainReason;
        }

        /**
         * Waits until every service meets the condition, and returns those that do not because their tasks cannot be
         * scheduled. A timeout is not retryable, because an immediate retry would only wait just as long again.
         *
         * @param timeoutMessage the timeout message, which says what did not happen and names the host
         */
        List<ReplicaStatus> awaitAll(String timeoutMessage, Predicate<ReplicaStatus> condition)
                throws RemoteException, InterruptedException {
            try {
                return context.poll(
                        TIMEOUT,
                        timeoutMessage,
                        () -> pending(condition),
                        pending -> pending.isEmpty() || isGracePeriodOver(),
                        ReplicaWaiter::describe);
            } catch (RemoteException e) {
                throw e.retryable()
                        ? new RemoteException(
                                FailureMessage.of(e) + drainReason.timeoutAdvice, /* retryable= */ false, e)
                        : e;
            }
        }

        private List<ReplicaStatus> pending(Predicate<ReplicaStatus> condition)
                throws RemoteException, InterruptedException {
            List<ReplicaStatus> pending =
                    Managers.executeOnce(context, manager -> ReplicaStatus.of(manager, context)).stream()
                            .filter(condition.negate())
                            .toList();

            long withoutNode = pending.stream()
                    .filter(service -> service.schedulingError().isPresent())
                    .count();
            boolean unschedulable = withoutNode > 0 && (endsAtFirstUnschedulable || withoutNode == pending.size());
            unschedulableSince =
                    unschedulable ? unschedulableSince.or(() -> Optional.of(context.now())) : Optional.empty();
            return pending;
        }

        private boolean isGracePeriodOver() {
            return unschedulableSince
                    .filter(since -> since.plus(UNSCHEDULABLE_GRACE_PERIOD).isBefore(context.now()))
                    .isPresent();
        }

        private static String describe(List<ReplicaStatus> pending) {
            return pending.stream()
                    .map(service -> "service " + service.describe())
                    .collect(Collectors.joining("; "));
        }
    }
}
