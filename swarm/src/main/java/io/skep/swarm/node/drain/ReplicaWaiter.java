package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.drain.TaskEvacuation.DrainReason;
import io.skep.swarm.node.model.ReplicaStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Waits until services meet a condition, or until it is clear that no node can run their tasks. Use each instance only
 * once.
 */
final class ReplicaWaiter {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration UNSCHEDULABLE_GRACE_PERIOD = Duration.ofSeconds(15);

    private final ApplyContext context;
    private final DrainReason drainReason;
    private Optional<Instant> unschedulableSince = Optional.empty();
    private List<ReplicaStatus> lastPending = List.of();

    ReplicaWaiter(ApplyContext context, DrainReason drainReason) {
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
            return context.poll(TIMEOUT, timeoutMessage, () -> poll(condition));
        } catch (RemoteException e) {
            throw e.retryable()
                    ? new RemoteException(ErrorText.of(e) + describePending() + drainReason.timeoutAdvice(), false, e)
                    : e;
        }
    }

    private Optional<List<ReplicaStatus>> poll(Predicate<ReplicaStatus> condition)
            throws RemoteException, InterruptedException {
        List<ReplicaStatus> pending =
                readStatuses(context).stream().filter(condition.negate()).toList();
        lastPending = pending;
        boolean unschedulable = !pending.isEmpty()
                && pending.stream()
                        .allMatch(service -> service.schedulingError().isPresent());
        Instant now = context.now();
        unschedulableSince = unschedulable ? Optional.of(unschedulableSince.orElse(now)) : Optional.empty();
        boolean gracePeriodOver = unschedulableSince
                .filter(since -> since.plus(UNSCHEDULABLE_GRACE_PERIOD).isBefore(now))
                .isPresent();
        return pending.isEmpty() || gracePeriodOver ? Optional.of(pending) : Optional.empty();
    }

    private String describePending() {
        return lastPending.stream()
                .map(service -> "; service " + service.describe())
                .collect(Collectors.joining());
    }

    static List<ReplicaStatus> readStatuses(ApplyContext context) throws RemoteException, InterruptedException {
        return Managers.executeOnce(context, manager -> ReplicaStatus.of(manager, context));
    }
}
