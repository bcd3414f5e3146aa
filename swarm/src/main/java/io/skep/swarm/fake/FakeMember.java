package io.skep.swarm.fake;

import io.skep.plans.remote.CommandResult;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.network.host.GatewayBridge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds a fake engine's own view of its swarm membership. Tests can put it into any state. Guarded by the lock of the
 * engine's swarm.
 */
public final class FakeMember {

    private static final Pattern DNAT_RULE = Pattern.compile("-d (\\S+) --dport (\\d+) .*--to-destination (\\S+)");

    private String state = "inactive";
    private String nodeId = "";
    private String error = "";
    private @Nullable FakeSwarm swarm;
    private boolean staleManagerRole;
    private String unlockKey = "";
    private String advertiseAddress = "";
    private List<String> managers = List.of();
    private final List<String> iptablesRules = new ArrayList<>();
    private final Runnable changeListener;
    private final LocalNetworks networks;

    /** Creates an inactive member that notifies the listener after every change, so that it can be saved. */
    FakeMember(Consumer<FakeMember> changeListener) {
        this.changeListener = () -> changeListener.accept(this);
        this.networks = new LocalNetworks(this.changeListener);
    }

    /** Returns the engine's local networks, which remain after it leaves the swarm. */
    LocalNetworks networks() {
        return networks;
    }

    public String state() {
        return state;
    }

    public String nodeId() {
        return nodeId;
    }

    String error() {
        return error;
    }

    @Nullable
    FakeSwarm swarm() {
        return swarm;
    }

    /** Returns the last known addresses of the managers. */
    List<String> managers() {
        return managers;
    }

    void updateManagers(List<String> addresses) {
        if (!addresses.isEmpty() && !addresses.equals(managers)) {
            managers = List.copyOf(addresses);
            changeListener.run();
        }
    }

    /** Sets the node's state, ID and swarm. The swarm is null if it is not part of the simulation. */
    public void setMembership(String newState, String newNodeId, @Nullable FakeSwarm newSwarm) {
        // Both the old swarm and the new one change.
        markDirty();
        state = newState;
        nodeId = newNodeId;
        swarm = newSwarm;
        markDirty();
        changeListener.run();
    }

    /** Sets the address that the node advertises to other nodes. */
    void setAdvertiseAddress(String address) {
        advertiseAddress = address;
        markDirty();
        changeListener.run();
    }

    /** Returns the advertised address, or an empty string if the engine is not in a swarm. */
    public String advertiseAddress() {
        return advertiseAddress;
    }

    /** Simulates a command such as {@code iptables -w 10 -t nat -I OUTPUT ...}. Only NAT rules have an effect. */
    CommandResult runIptables(String line) {
        String[] args = line.split(" ", 7);
        String rule = args.length > 6 ? args[6] : "";
        boolean exists = iptablesRules.contains(rule);
        switch (args[5]) {
            case "-S" -> {
                return new CommandResult(
                        0,
                        "-P OUTPUT ACCEPT\n"
                                + iptablesRules.stream()
                                        .map(each -> "-A " + each + "\n")
                                        .collect(Collectors.joining()),
                        "");
            }
            case "-C" -> {
                return new CommandResult(exists ? 0 : 1, "", "");
            }
            case "-D" -> iptablesRules.remove(rule);
            default -> iptablesRules.add(rule);
        }
        markDirty();
        changeListener.run();
        return new CommandResult(0, "", "");
    }

    public List<String> iptablesRules() {
        return List.copyOf(iptablesRules);
    }

    /** Returns the endpoint that a connection to the given endpoint reaches after the NAT rules are applied. */
    String applyNat(String endpoint) {
        return iptablesRules.stream()
                .map(DNAT_RULE::matcher)
                .filter(rule -> rule.find() && endpoint.equals(rule.group(1) + ":" + rule.group(2)))
                .map(rule -> rule.group(3))
                .findFirst()
                .orElse(endpoint);
    }

    /**
     * Simulates an engine restart. A manager of an autolocked swarm then needs the unlock key that was valid when it
     * stopped. A node that the swarm has removed still believes in its membership, and waits for a session without end.
     */
    void restart() {
        FakeSwarm currentSwarm = swarm;
        if (currentSwarm != null && state.equals("active") && !currentSwarm.hasNode(nodeId)) {
            setStateAndError("pending", "");
        } else if (currentSwarm != null && state.equals("active") && currentSwarm.isManager(nodeId)) {
            unlockKey = currentSwarm.unlockKey();
            if (!unlockKey.isEmpty()) {
                setStateAndError(
                        "locked",
                        "Swarm is encrypted and needs to be unlocked before it can be used. Please use \"docker swarm"
                                + " unlock\" to unlock it.");
            }
        }
    }

    /** Unlocks the node if the key is correct, and returns whether it was. */
    public boolean unlock(String candidateKey) {
        if (!candidateKey.equals(unlockKey)) {
            return false;
        }
        setStateAndError("active", "");
        return true;
    }

    /**
     * Returns whether the engine knows its node ID. An engine in the state {@code locked} or {@code error} does not.
     */
    boolean knowsNodeId() {
        return !state.equals("locked") && !state.equals("error");
    }

    /** Tells the swarm to reevaluate the status of this node. */
    void markDirty() {
        FakeSwarm currentSwarm = swarm;
        if (currentSwarm != null) {
            currentSwarm.markDirty(nodeId);
        }
    }

    ObjectNode toJson() {
        FakeSwarm currentSwarm = swarm;
        ObjectNode document = EngineJson.object()
                .put("state", state)
                .put("nodeId", nodeId)
                .put("trouble", error)
                .put("key", unlockKey)
                .put("advertised", advertiseAddress)
                .put("swarm", currentSwarm == null ? "" : currentSwarm.key())
                .put("managers", String.join(" ", managers))
                .put("rules", String.join("\n", iptablesRules));
        document.set("networks", networks.toJson());
        return document;
    }

    void restore(JsonNode document, @Nullable FakeSwarm currentSwarm) {
        state = document.path("state").asString("inactive");
        nodeId = document.path("nodeId").asString("");
        error = document.path("trouble").asString("");
        unlockKey = document.path("key").asString("");
        advertiseAddress = document.path("advertised").asString("");
        swarm = currentSwarm;
        networks.restore(document.path("networks"));
        iptablesRules.clear();
        document.path("rules").asString("").lines().forEach(iptablesRules::add);
        String addresses = document.path("managers").asString("");
        managers = addresses.isEmpty() ? List.of() : List.of(addresses.split(" ", -1));
    }

    /** Sets the node's state and the error message that the engine reports. */
    public void setStateAndError(String newState, String message) {
        state = newState;
        error = message;
        markDirty();
        changeListener.run();
    }

    /**
     * Sets whether the node still reports itself as a manager after its demotion, as a real engine does for a few
     * seconds.
     */
    public void staleManagerRole(boolean stale) {
        staleManagerRole = stale;
    }

    boolean staleManagerRole() {
        return staleManagerRole;
    }

    void leave() {
        error = "";
        unlockKey = "";
        advertiseAddress = "";
        managers = List.of();
        setMembership("inactive", "", null);
    }

    /** Simulates the gateway bridge and the config-only networks, which are local to one fake engine. Guarded by the lock of the engine's swarm. */
    static final class LocalNetworks {

        private static final String PATH_PREFIX = "/networks/";

        private final TreeMap<String, ObjectNode> byName = new TreeMap<>();
        private final Runnable changeListener;

        LocalNetworks(Runnable changeListener) {
            this.changeListener = changeListener;
        }

        /** Handles a network request. Returns empty if the swarm must handle the request instead. */
        synchronized Optional<FakeResponse> handle(
                String method, String path, Map<String, String> query, JsonNode body) {
            if (method.equals("POST")) {
                boolean isLocal = body.path("ConfigOnly").asBoolean(false)
                        || body.path("Name").asString("").equals(GatewayBridge.NAME);
                return isLocal ? Optional.of(create(body)) : Optional.empty();
            }
            boolean local = query.getOrDefault("scope", "").equals("local");
            // This is a listing. Answer it here only if it filters by scope, as a listing of local
            // networks does.
            if (!path.startsWith(PATH_PREFIX)) {
                return EngineJson.parse(query.getOrDefault("filters", "{}")).has("scope")
                        ? Optional.of(FakeResponse.ok(EngineJson.array().addAll(byName.values())))
                        : Optional.empty();
            }
            String nameOrId = path.substring(PATH_PREFIX.length());
            Optional<ObjectNode> found = byName.values().stream()
                    .filter(network -> network.path("Id").asString("").equals(nameOrId)
                            || (local && network.path("Name").asString("").equals(nameOrId)))
                    .findFirst();
            if (found.isEmpty()) {
                return local ? Optional.of(FakeResponse.notFound("network " + nameOrId)) : Optional.empty();
            }
            if (method.equals("DELETE")) {
                byName.remove(found.get().path("Name").asString(""));
                changeListener.run();
                return Optional.of(FakeResponse.empty());
            }
            return Optional.of(FakeResponse.ok(found.get()));
        }

        private FakeResponse create(JsonNode body) {
            String name = body.path("Name").asString("");
            if (byName.containsKey(name)) {
                return FakeResponse.error(409, "network with name " + name + " already exists");
            }
            ObjectNode network = (ObjectNode) body.deepCopy();
            network.remove("CheckDuplicate");
            // Docker Engine 29 reports only the pools that it has allocated.
            if (body.path("ConfigOnly").asBoolean(false)) {
                network.withObjectProperty("IPAM").putNull("Config");
            }
            network.put("Id", "local-" + name)
                    .put("Scope", "local")
                    .put("Driver", body.path("Driver").asString("null"));
            byName.put(name, network);
            changeListener.run();
            return FakeResponse.created(EngineJson.object().put("Id", "local-" + name));
        }

        /** Returns all networks as one JSON document for saving. */
        synchronized ObjectNode toJson() {
            ObjectNode document = EngineJson.object();
            byName.forEach(document::set);
            return document;
        }

        synchronized void restore(JsonNode document) {
            byName.clear();
            document.properties().forEach(entry -> byName.put(entry.getKey(), (ObjectNode) entry.getValue()));
        }
    }
}
