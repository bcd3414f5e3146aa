package io.skep.swarm.node.model;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The managers that would remain without one node, according to a single read of the node list.
 *
 * @param left the number of remaining managers
 * @param reachable the number of remaining managers that are reachable
 * @param manager whether the departing node is a manager
 */
public record Quorum(int left, int reachable, boolean manager) {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration BETWEEN = Duration.ofSeconds(1);

    /** Returns whether a majority of the remaining managers is reachable. */
    public boolean holds() {
        return reachable > left / 2;
    }

    /** Returns whether the departing node is the only manager. */
    public boolean last() {
        return manager && left == 0;
    }

    /**
     * Throws a non-retryable error if removing the node {@code id} would lose the quorum. Reads the managers twice,
     * because a single read just after a leader change may be wrong. The caller decides what to do about the last
     * manager.
     */
    public static Quorum guard(ApplyContext world, String name, String id) throws RemoteException, InterruptedException {
        Quorum first = read(world, id);
        world.pause(BETWEEN);
        Quorum second = read(world, id);
        for (Quorum reading : List.of(first, second)) {
            if (reading.manager() && !reading.last() && !reading.holds()) {
                throw new RemoteException(
                        "Cannot remove the manager " + name + ": only " + reading.reachable() + " of the " + reading.left() + " remaining managers would be reachable, which is not a quorum." + " Bring the other managers back online first",
                        false);
            }
        }
        return second;
    }

    /**
     * Waits until the other reachable managers would have a quorum while this one is unavailable. Does not wait if the
     * node is a worker or the only manager.
     */
    public static void spared(ApplyContext world, String name, String id) throws RemoteException, InterruptedException {
        world.poll(
                LIMIT,
                name + " was not changed: the other managers have no quorum without it. Bring them back online and run" + " `skep apply`. The quorum was not restored",
                () -> {
                    Quorum now = read(world, id);
                    return !now.manager() || now.last() || now.reachable() > (now.left() + 1) / 2
                            ? Optional.of(now)
                            : Optional.empty();
                });
    }

    public static Quorum of(List<ObjectNode> entries, String id) {
        int left = 0;
        int reachable = 0;
        boolean manager = false;
        for (ObjectNode entry : entries) {
            boolean leaving = entry.path("ID").asString("").equals(id);
            boolean one = NodeDocument.manager(entry) || entry.has("ManagerStatus");
            manager |= leaving && one;
            left += one && !leaving ? 1 : 0;
            reachable += one && !leaving && NodeDocument.reachable(entry) ? 1 : 0;
        }
        return new Quorum(left, reachable, manager);
    }

    /**
     * Reads the quorum. After a leader change, every node's status is unknown for a few seconds, so this method waits
     * for that to pass.
     */
    public static Quorum read(ApplyContext world, String id) throws RemoteException, InterruptedException {
        return world.poll(LIMIT, "the managers did not determine the status of the nodes", () -> {
            List<ObjectNode> entries = Managers.once(world, manager -> manager.list(ApiPath.to("/nodes")));
            boolean unknown = entries.stream()
                    .anyMatch(entry -> NodeDocument.manager(entry)
                            && NodeDocument.state(entry).equals("unknown"));
            boolean leader = entries.stream()
                    .anyMatch(
                            entry -> entry.path("ManagerStatus").path("Leader").asBoolean(false));
            return unknown || !leader ? Optional.empty() : Optional.of(of(entries, id));
        });
    }
}
