package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.DrainReason;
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

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration HOMELESS = Duration.ofSeconds(15);

    private final ApplyContext world;
    private final DrainReason purpose;
    private Optional<Instant> homelessSince = Optional.empty();
    private List<ReplicaStatus> last = List.of();

    ReplicaWaiter(ApplyContext world, DrainReason purpose) {
        this.world = world;
        this.purpose = purpose;
    }

    /**
     * Waits until every service meets the condition, and returns those that do not because their tasks cannot be
     * scheduled. A timeout is not retryable, because an immediate retry would only wait just as long again.
     *
     * @param late the timeout message, which says what did not happen and names the host
     */
    List<ReplicaStatus> until(String late, Predicate<ReplicaStatus> well) throws RemoteException, InterruptedException {
        try {
            return world.poll(LIMIT, late, () -> once(well));
        } catch (RemoteException over) {
            throw over.retryable() ? new RemoteException(ErrorText.of(over) + named() + purpose.next(), false, over) : over;
        }
    }

    private Optional<List<ReplicaStatus>> once(Predicate<ReplicaStatus> well) throws RemoteException, InterruptedException {
        List<ReplicaStatus> bad = now(world).stream().filter(well.negate()).toList();
        last = bad;
        boolean homeless =
                !bad.isEmpty() && bad.stream().allMatch(each -> each.homeless().isPresent());
        Instant now = world.now();
        homelessSince = homeless ? Optional.of(homelessSince.orElse(now)) : Optional.empty();
        boolean over = homelessSince
                .filter(since -> since.plus(HOMELESS).isBefore(now))
                .isPresent();
        return bad.isEmpty() || over ? Optional.of(bad) : Optional.empty();
    }

    private String named() {
        return last.stream().map(each -> "; service " + each.shown()).collect(Collectors.joining());
    }

    static List<ReplicaStatus> now(ApplyContext world) throws RemoteException, InterruptedException {
        return Managers.once(world, manager -> ReplicaStatus.of(manager, world));
    }
}
