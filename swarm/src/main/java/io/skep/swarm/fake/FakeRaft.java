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
 * leader stays in office until it becomes unreachable. Only nodes that are marked dirty are reevaluated. Guarded by the
 * lock of the {@link FakeSwarm}.
 */
final class FakeRaft {

    private final FakeStore store;
    private final Map<String, FakeEngine> engines;
    private final Set<String> stirred = new HashSet<>();
    private final TreeSet<String> managers = new TreeSet<>();
    private String leader = "";
    private boolean restless = true;

    FakeRaft(FakeStore store, Map<String, FakeEngine> engines) {
        this.store = store;
        this.engines = engines;
        store.list("nodes").forEach(node -> stirred.add(FakeStore.idOf(node)));
    }

    static boolean manager(JsonNode node) {
        return node.path("Spec").path("Role").asString("").equals("manager")
                && !node.path("Expelled").asBoolean(false);
    }

    /** Makes the given manager the only Raft member. The other managers remain in the node list. */
    void goOnWith(String nodeId) {
        for (ObjectNode node : store.list("nodes")) {
            String other = FakeStore.idOf(node);
            if (manager(node) && !other.equals(nodeId)) {
                store.update("nodes", other, each -> each.put("Expelled", true));
                stir(other);
            }
        }
        stir(nodeId);
        observe();
    }

    /** Returns whether the caller can connect to every reachable manager at the address that Raft stores for it. */
    boolean leadsTo(FakeEngine caller) {
        return managers.stream().filter(this::heard).allMatch(manager -> {
            String told = store.find("nodes", manager)
                    .map(node -> node.path("ManagerStatus").path("Addr").asString(""))
                    .orElse("");
            FakeEngine engine = engines.get(manager);
            return engine != null && engine.listensAt(caller.member().led(told));
        });
    }

    /** Returns the Raft addresses of the managers. */
    List<String> addresses() {
        return managers.stream()
                .flatMap(manager -> store.find("nodes", manager).stream())
                .map(node -> node.path("ManagerStatus").path("Addr").asString(""))
                .toList();
    }

    /** Marks a node for reevaluation by the next call of {@link #observe}. */
    void stir(String nodeId) {
        stirred.add(nodeId);
    }

    /** Returns whether any node was reevaluated since the last call, and clears that flag. */
    boolean restless() {
        boolean now = restless;
        restless = false;
        return now;
    }

    /** Updates the status of every dirty node, and elects a leader if necessary. */
    void observe() {
        if (stirred.isEmpty()) {
            return;
        }
        restless = true;
        for (String nodeId : stirred) {
            Optional<ObjectNode> node = store.find("nodes", nodeId);
            boolean manages = node.filter(FakeRaft::manager).isPresent();
            node.ifPresent(each -> tell((ObjectNode) each.path("Status"), nodeId));
            if (manages) {
                managers.add(nodeId);
            } else {
                managers.remove(nodeId);
                node.ifPresent(each -> each.remove("ManagerStatus"));
            }
        }
        stirred.clear();
        if (!managers.contains(leader) || !heard(leader)) {
            leader = managers.stream().filter(this::heard).findFirst().orElse("");
        }
        managers.forEach(this::show);
    }

    /**
     * Updates a node's status. The status shows the engine's actual address, regardless of the address in the Raft log.
     */
    private void tell(ObjectNode status, String nodeId) {
        FakeEngine engine = engines.get(nodeId);
        boolean heard = heard(nodeId);
        status.put("State", heard ? "ready" : "down");
        if (heard && engine != null) {
            status.put("Addr", engine.address());
        }
    }

    /** Returns the node ID of the leader, or an empty string if there is none. */
    String leader() {
        return leader;
    }

    /** Returns whether a quorum of the managers is reachable. */
    boolean hasLeader() {
        int heard = 0;
        for (String manager : managers) {
            heard += heard(manager) ? 1 : 0;
        }
        return heard > managers.size() / 2;
    }

    /** Returns whether all managers have left the swarm. */
    boolean over() {
        return managers.stream().noneMatch(nodeId -> {
            FakeEngine engine = engines.get(nodeId);
            return engine != null && engine.member().nodeId().equals(nodeId);
        });
    }

    /** Returns whether the swarm would keep its quorum without the given node. */
    boolean spares(String nodeId) {
        long others = managers.stream()
                .filter(each -> !each.equals(nodeId))
                .filter(this::heard)
                .count();
        return !managers.contains(nodeId) || others > managers.size() / 2;
    }

    /** Makes another reachable manager the leader, if there is one. */
    void changeLeader() {
        observe();
        Optional.ofNullable(managers.higher(leader))
                .filter(this::heard)
                .or(() -> managers.stream().filter(this::heard).findFirst())
                .ifPresent(next -> {
                    leader = next;
                    managers.forEach(this::show);
                });
    }

    private void show(String nodeId) {
        ObjectNode node = store.find("nodes", nodeId).orElseThrow();
        // The Raft log keeps the address that the node had when it became a manager (moby/moby#48066).
        String kept = node.path("ManagerStatus").path("Addr").asString(address(nodeId, node) + ":2377");
        ObjectNode status = EngineJson.object()
                .put("Reachability", heard(nodeId) ? "reachable" : "unreachable")
                .put("Addr", kept);
        if (nodeId.equals(leader)) {
            status.put("Leader", true);
        }
        node.set("ManagerStatus", status);
    }

    private String address(String nodeId, ObjectNode node) {
        return Optional.ofNullable(engines.get(nodeId))
                .map(engine -> engine.member().advertised())
                .filter(advertised -> !advertised.isEmpty())
                .orElseGet(() -> node.path("Status").path("Addr").asString(""));
    }

    private boolean heard(String nodeId) {
        FakeEngine engine = engines.get(nodeId);
        return engine != null
                && !engine.silent()
                && engine.member().nodeId().equals(nodeId)
                && engine.member().knowsItself();
    }
}
