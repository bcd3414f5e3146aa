package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates the Raft state of a fake swarm: which nodes are reachable, which are managers, and which is the leader. A
 * node remains the leader until it becomes unreachable. Only nodes that are marked dirty are reevaluated. Guarded by
 * the lock of the {@link FakeSwarm}.
 */
final class FakeRaft {

    static final String NO_LEADER =
            "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that"
                    + " too few managers are online. Make sure more than half of the managers are online.";

    private final FakeStore store;
    private final Map<String, FakeEngine> engines;
    private final Set<String> dirtyNodes = new HashSet<>();
    private final TreeSet<String> managers = new TreeSet<>();
    private String leader = "";
    private boolean membershipChanged = true;
    private boolean hasServed;
    private boolean deposed;

    /** Whether Raft has no working address for any manager. Workers then reach one only through a redirect. */
    private boolean addressesLost;

    FakeRaft(FakeStore store, Map<String, FakeEngine> engines) {
        this.store = store;
        this.engines = engines;
        store.list("nodes").forEach(node -> dirtyNodes.add(FakeStore.idOf(node)));
    }

    static boolean isManager(JsonNode node) {
        return node.path("Spec").path("Role").asString("").equals("manager")
                && !node.path("Expelled").asBoolean(false);
    }

    /** Makes the given manager the only Raft member. The other managers remain in the node list. */
    void forceNewCluster(String nodeId) {
        for (ObjectNode node : store.list("nodes")) {
            String otherId = FakeStore.idOf(node);
            if (isManager(node) && !otherId.equals(nodeId)) {
                store.update("nodes", otherId, storedNode -> storedNode.put("Expelled", true));
                markDirty(otherId);
            }
        }
        markDirty(nodeId);
        refresh();
    }

    /** Returns whether the caller can connect to every reachable manager at the address that Raft stores for it. */
    boolean areManagersReachableFrom(FakeEngine caller) {
        return managers.stream().filter(this::isReachable).allMatch(manager -> {
            FakeEngine engine = engines.get(manager);
            return engine != null && engine.listensOn(caller.member().applyNat(raftAddress(manager)));
        });
    }

    /** Returns the Raft addresses of the managers. */
    List<String> managerAddresses() {
        return managers.stream()
                .flatMap(manager -> store.find("nodes", manager).stream())
                .map(node -> node.path("ManagerStatus").path("Addr").asString(""))
                .toList();
    }

    /** Marks a node for reevaluation by the next call of {@link #refresh}. */
    void markDirty(String nodeId) {
        dirtyNodes.add(nodeId);
    }

    /** Disconnects a node that was removed. */
    void forget(String nodeId) {
        engines.remove(nodeId);
        markDirty(nodeId);
    }

    /** Returns whether any node was reevaluated since the last call, and clears that flag. */
    boolean pollMembershipChanged() {
        boolean changed = membershipChanged;
        membershipChanged = false;
        return changed;
    }

    /** Returns whether a leader was elected since the last call. The first one of a process was the leader before it. */
    boolean pollElection() {
        boolean elected = deposed;
        deposed = false;
        hasServed = true;
        return elected;
    }

    /** Updates the status of every dirty node, and elects a leader if necessary. */
    void refresh() {
        if (dirtyNodes.isEmpty()) {
            return;
        }
        membershipChanged = true;
        for (String nodeId : dirtyNodes) {
            Optional<ObjectNode> node = store.find("nodes", nodeId);
            boolean manages = node.filter(FakeRaft::isManager).isPresent();
            if (manages) {
                managers.add(nodeId);
            } else {
                managers.remove(nodeId);
                node.ifPresent(storedNode -> storedNode.remove("ManagerStatus"));
            }
        }
        deposed |= hasServed && (!managers.contains(leader) || !isReachable(leader) || !hasLeader());
        if (!managers.contains(leader) || !isReachable(leader)) {
            leader = managers.stream().filter(this::isReachable).findFirst().orElse("");
        }
        managers.forEach(this::updateManagerStatus);
        boolean lostBefore = addressesLost;
        addressesLost =
                !managers.isEmpty() && managers.stream().allMatch(manager -> hasLeft(manager, raftAddress(manager)));
        if (addressesLost || lostBefore) {
            store.list("nodes").forEach(node -> dirtyNodes.add(FakeStore.idOf(node)));
        }
        dirtyNodes.forEach(nodeId ->
                store.find("nodes", nodeId).ifPresent(node -> updateStatus((ObjectNode) node.path("Status"), nodeId)));
        dirtyNodes.clear();
    }

    /**
     * Updates a node's status. The status shows the engine's actual address, regardless of the address in the Raft log.
     */
    private void updateStatus(ObjectNode status, String nodeId) {
        FakeEngine engine = engines.get(nodeId);
        boolean reachable = isReachable(nodeId);
        status.put("State", reachable ? "ready" : "down");
        if (reachable && engine != null) {
            status.put("Addr", engine.address());
        }
    }

    /** Returns the node ID of the leader, or an empty string if there is none. */
    String leader() {
        return leader;
    }

    /** Returns whether a quorum of the managers is reachable. */
    boolean hasLeader() {
        return managers.stream().filter(this::isReachable).count() > managers.size() / 2;
    }

    /** Returns whether all managers have left the swarm. */
    boolean isDissolved() {
        return managers.stream().noneMatch(nodeId -> {
            FakeEngine engine = engines.get(nodeId);
            return engine != null && engine.member().nodeId().equals(nodeId);
        });
    }

    /** Returns whether the swarm would keep its quorum without the given node. */
    boolean hasQuorumWithout(String nodeId) {
        return !managers.contains(nodeId) || countReachableBeside(nodeId) > managers.size() / 2;
    }

    private long countReachableBeside(String nodeId) {
        return managers.stream()
                .filter(manager -> !manager.equals(nodeId) && isReachable(manager))
                .count();
    }

    /** Returns the error for demoting a node with the role of a manager, or empty if it can be demoted. */
    Optional<FakeResponse> demotionError(String nodeId) {
        if (store.candidates("nodes", EngineJson.parse("{\"role\":[\"manager\"]}"))
                        .size()
                == 1) {
            return Optional.of(FakeResponse.failedPrecondition("attempting to demote the last manager of the swarm"));
        } else if (!managers.contains(nodeId)) {
            return Optional.of(FakeResponse.rpcError("NotFound", "can't find manager in raft memberlist"));
        }
        return countReachableBeside(nodeId) > (managers.size() - 1) / 2
                ? Optional.empty()
                : Optional.of(FakeResponse.failedPrecondition(
                        "can't remove member from the raft: this would result in a loss of quorum"));
    }

    /** Makes another reachable manager the leader, if there is one. */
    void changeLeader() {
        refresh();
        Optional.ofNullable(managers.higher(leader))
                .filter(this::isReachable)
                .or(() -> managers.stream().filter(this::isReachable).findFirst())
                .ifPresent(next -> {
                    deposed |= !leader.equals(next);
                    leader = next;
                    managers.forEach(this::updateManagerStatus);
                });
    }

    private void updateManagerStatus(String nodeId) {
        ObjectNode node = store.find("nodes", nodeId).orElseThrow();
        // The Raft log keeps the address that the node had when it became a manager (moby/moby#48066).
        String raftAddress = node.path("ManagerStatus").path("Addr").asString(address(nodeId, node) + ":2377");
        ObjectNode status = EngineJson.object()
                .put("Reachability", isReachable(nodeId) ? "reachable" : "unreachable")
                .put("Addr", raftAddress);
        if (nodeId.equals(leader)) {
            status.put("Leader", true);
        }
        node.set("ManagerStatus", status);
    }

    private String address(String nodeId, ObjectNode node) {
        return Optional.ofNullable(engines.get(nodeId))
                .map(engine -> engine.member().advertiseAddress())
                .filter(advertised -> !advertised.isEmpty())
                .orElseGet(() -> node.path("Status").path("Addr").asString(""));
    }

    private boolean isReachable(String nodeId) {
        FakeEngine engine = engines.get(nodeId);
        return engine != null
                && !engine.silenced()
                && engine.member().nodeId().equals(nodeId)
                && engine.member().knowsNodeId()
                && !isCutOff(nodeId);
    }

    /**
     * Returns whether a changed address separates a node from the swarm: a manager that the other managers cannot dial, or
     * a worker that cannot dial any manager.
     */
    boolean isCutOff(String nodeId) {
        FakeEngine engine = engines.get(nodeId);
        if (engine == null) {
            return false;
        }
        if (managers.contains(nodeId)) {
            return managers.size() > 1 && engine.hasLeft(engine.member().advertiseAddress());
        }
        return addressesLost
                && managers.stream()
                        .allMatch(manager -> hasLeft(manager, engine.member().applyNat(raftAddress(manager))));
    }

    private boolean hasLeft(String nodeId, String endpoint) {
        FakeEngine engine = engines.get(nodeId);
        return engine != null && engine.hasLeft(endpoint);
    }

    private String raftAddress(String manager) {
        return store.find("nodes", manager)
                .map(node -> node.path("ManagerStatus").path("Addr").asString(""))
                .orElse("");
    }
}
