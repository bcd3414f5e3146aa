package io.skep.swarm.engineapi;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the Engine API's node object, in which the managers describe one node. A missing text is empty. */
public record NodeView(ObjectNode json) {

    public String id() {
        return text("/ID");
    }

    public String hostname() {
        return text("/Description/Hostname");
    }

    /** Returns the hostname for messages. A node that has never connected has none. */
    public String displayName() {
        return json.at("/Description/Hostname").asString("?");
    }

    /** Returns the name in the node's spec, which only other tools set. */
    public String name() {
        return text("/Spec/Name");
    }

    /** Returns the role that the node is meant to have: {@code manager} or {@code worker}. */
    public String role() {
        return text("/Spec/Role");
    }

    /** Returns {@code active}, {@code pause} or {@code drain}. */
    public String availability() {
        return text("/Spec/Availability");
    }

    /** Returns whether the node has this availability, or is a planned one whose availability is not known yet. */
    public boolean mayBe(String availability) {
        return json.at("/Spec/Availability").asString(availability).equals(availability);
    }

    public JsonNode labels() {
        return json.at("/Spec/Labels");
    }

    /** Returns {@code ready}, {@code down}, {@code unknown} or {@code disconnected}. */
    public String state() {
        return json.at("/Status/State").asString("unknown");
    }

    public boolean isReady() {
        return state().equals("ready");
    }

    public boolean isDown() {
        return state().equals("down");
    }

    public boolean isActive() {
        return availability().equals("active");
    }

    /** Returns whether the node is meant to be a manager. Its Raft membership follows a few seconds later. */
    public boolean isManager() {
        return role().equals("manager");
    }

    public boolean isRaftMember() {
        return json.has("ManagerStatus");
    }

    /** Returns whether the node is a worker, and is neither being promoted nor being demoted. */
    public boolean isWorker() {
        return !isManager() && !isRaftMember();
    }

    public boolean isLeader() {
        return json.at("/ManagerStatus/Leader").asBoolean(false);
    }

    /** Returns whether the node is a Raft member that the leader reaches. */
    public boolean isReachable() {
        return text("/ManagerStatus/Reachability").equals("reachable");
    }

    /** Returns whether the node is ready and, if it is meant to be a manager, reachable. */
    public boolean isUp() {
        return isReady() && (!isManager() || isReachable());
    }

    /** Returns whether the managers have lost contact. The leader misses a Raft member long before its node is down. */
    public boolean isOutOfContact() {
        return isDown() || text("/ManagerStatus/Reachability").equals("unreachable");
    }

    /** Returns the node's state and role as a clause for messages. */
    public String describe() {
        return "the managers list " + displayName() + " as a " + role() + " that is " + state()
                + (isRaftMember() ? ", and as a Raft member that is " + text("/ManagerStatus/Reachability") : "");
    }

    /** Returns the IP address from which the node connects to the managers. */
    public String address() {
        return text("/Status/Addr");
    }

    /** Returns a Raft member's {@code address:port}. */
    public String raftAddress() {
        return text("/ManagerStatus/Addr");
    }

    /** Returns the IP address in {@link #raftAddress}. */
    public String raftIp() {
        String address = raftAddress();
        int colon = address.lastIndexOf(':');
        String host = colon < 0 ? address : address.substring(0, colon);
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** Returns when the node joined, in RFC 3339. */
    public String createdAt() {
        return text("/CreatedAt");
    }

    public String engineVersion() {
        return text("/Description/Engine/EngineVersion");
    }

    /** Returns the object with the node's {@code OS} and {@code Architecture}. */
    public JsonNode platform() {
        return json.at("/Description/Platform");
    }

    /** Returns the node's CPU, in billionths of a CPU, if it reports its resources. */
    public OptionalLong nanoCpus() {
        return resources().path("NanoCPUs").longValueOpt();
    }

    public OptionalLong memoryBytes() {
        return resources().path("MemoryBytes").longValueOpt();
    }

    /**
     * Returns the value that a placement constraint's key stands for, or empty for a key that the swarm does not know. In
     * the document of a planned node, a JSON null stands for a value that is known only after the apply.
     */
    public Optional<JsonNode> valueOf(String key) {
        String lowercase = key.toLowerCase(Locale.ROOT);
        if (lowercase.startsWith("node.labels.") || lowercase.startsWith("engine.labels.")) {
            JsonNode labels = lowercase.startsWith("node") ? labels() : json.at("/Description/Engine/Labels");
            return Optional.of(labels.isNull() ? labels : labels.path(key.split("\\.", 3)[2]));
        }
        return switch (lowercase) {
            case "node.id" -> Optional.of(json.path("ID"));
            case "node.hostname" -> Optional.of(json.at("/Description/Hostname"));
            case "node.ip" -> Optional.of(json.at("/Status/Addr"));
            case "node.role" -> Optional.of(json.at("/Spec/Role"));
            // Every real node reports its platform, so a missing one is not known yet.
            case "node.platform.os" -> platform().optional("OS").or(() -> Optional.of(json.nullNode()));
            case "node.platform.arch" -> platform().optional("Architecture").or(() -> Optional.of(json.nullNode()));
            default -> Optional.empty();
        };
    }

    /** Returns the root certificate that the node trusts, if it reports one. */
    public Optional<String> trustRoot() {
        return json.at("/Description/TLSInfo/TrustRoot").stringValueOpt();
    }

    /** Returns the public key of the CA that issued the node's certificate. */
    public String issuerKey() {
        return text("/Description/TLSInfo/CertIssuerPublicKey");
    }

    private JsonNode resources() {
        return json.path("Description").path("Resources");
    }

    private String text(String pointer) {
        return json.at(pointer).asString("");
    }
}
