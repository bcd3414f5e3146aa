package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.network.LocalPools;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Reachability;
import io.skep.swarm.engineapi.EngineInfo;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.SwarmView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An engine's own view of its swarm membership, from {@code /info}.
 *
 * @param state one of {@code inactive}, {@code pending}, {@code active}, {@code error} and {@code locked}
 * @param nodeId the node ID; empty if the engine is in no swarm
 * @param isManager whether the engine serves the swarm's control API
 * @param error the engine's error message; empty if there is none
 * @param managers the addresses of the managers that the engine last knew of, without ports
 * @param address the advertised address; empty if the engine is in no swarm
 * @param cluster the swarm information that a manager reports; contains no tokens
 * @param localPools the ranges from which the engine would take a gateway bridge
 */
public record Membership(
        String state,
        String nodeId,
        boolean isManager,
        String error,
        List<String> managers,
        String address,
        SwarmView cluster,
        LocalPools localPools) {

    private static final Pattern PORT = Pattern.compile(":\\d+$");

    public static final String INACTIVE = "inactive";
    public static final String ACTIVE = "active";
    public static final String PENDING = "pending";
    public static final String LOCKED = "locked";
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(90);

    /** Reads the membership from an engine. */
    public static Membership of(EngineReader engine) throws RemoteException, InterruptedException {
        EngineInfo info = engine.info();
        return new Membership(
                info.nodeState(),
                info.nodeId(),
                info.isManager(),
                info.swarmError(),
                info.managers().stream().map(Membership::withoutPort).toList(),
                info.nodeAddress(),
                info.swarm(),
                info.localPools());
    }

    /**
     * Reads the membership from an engine that was just acting as a manager. If it has since been demoted or lost its
     * leader, it knows nothing about the swarm, and this method throws a retryable error so that another manager can be
     * tried.
     */
    public static Membership ofManager(EngineReader engine) throws RemoteException, InterruptedException {
        Membership membership = of(engine);
        if (!membership.isManager() || membership.isLeaderless()) {
            throw new RemoteException(engine.host() + " is no longer a working manager of the swarm", true);
        }
        return membership;
    }

    /** Returns the membership of the same host after it has left the swarm. */
    public Membership afterLeaving() {
        return new Membership(INACTIVE, "", false, "", List.of(), "", SwarmView.NONE, localPools);
    }

    private static String withoutPort(String address) {
        return PORT.matcher(address).replaceFirst("");
    }

    /** Returns the swarm's ID; empty unless the engine is a manager that has a leader. */
    public String clusterId() {
        return cluster.id();
    }

    /** Returns the state for messages, followed by the engine's error if it reports one. */
    public String describeState() {
        return error.isEmpty() ? state : state + ": " + error;
    }

    /** Returns the state and the role as a clause for messages. */
    public String describe() {
        return (isLeaderless() ? "it is a manager without a leader, and " : isManager ? "it is a manager, and " : "")
                + (cluster.isRotatingRoot() ? "the root certificate is being rotated, and " : "")
                + "its swarm state is " + describeState();
    }

    public boolean isInactive() {
        return state.equals(INACTIVE);
    }

    /**
     * Returns whether a join was started but did not make the host a member of any swarm, so that no task can be
     * running on it.
     */
    public boolean isJoinIncomplete() {
        return nodeId.isEmpty() && (state.equals(PENDING) || isBroken());
    }

    /** Returns whether the engine restarted in an autolocked swarm and is waiting for the unlock key. */
    public boolean isLocked() {
        return state.equals(LOCKED);
    }

    /** Returns whether the engine cannot report its node ID because it is joining, locked or in an error state. */
    public boolean isNodeIdUnknown() {
        return nodeId.isEmpty() && !isInactive();
    }

    /**
     * Returns whether the engine considers itself a manager but has no leader. Such a manager cannot report which swarm
     * it is in.
     */
    public boolean isLeaderless() {
        return isManager && clusterId().isEmpty();
    }

    /** Returns whether the engine is a manager that has a leader and knows of no other manager. */
    public boolean isOnlyManager() {
        return isManager && !isLeaderless() && managers.size() <= 1;
    }

    /** Returns whether swarm mode failed to start, for example because the Raft log is damaged. */
    public boolean isBroken() {
        return state.equals("error");
    }

    public boolean isActive() {
        return state.equals(ACTIVE);
    }

    /**
     * Reads the membership of a host that skep is about to make leave. Waits for a host that was running when the plan was
     * created, because no later step makes a skipped host leave. If it does not respond, says so and returns empty.
     */
    public static Optional<Membership> beforeLeaving(ApplyContext context, Address host) throws InterruptedException {
        Duration timeout = isExpectedToRespond(context, host) ? RECONNECT_TIMEOUT : Duration.ZERO;
        try {
            return Optional.of(context.retry(
                    timeout, host.label() + ": the host did not respond", () -> of(HostEngines.reader(context, host))));
        } catch (RemoteException e) {
            context.progress(
                    host.label() + " is unreachable, so skep cannot make it leave the swarm: " + FailureMessage.of(e));
            return Optional.empty();
        }
    }

    private static boolean isExpectedToRespond(ApplyContext context, Address host) {
        Reachability found = context.reachability(host);
        return found.machineAnswers() && !(found instanceof Reachability.EngineDown);
    }
}
