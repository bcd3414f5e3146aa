package io.skep.swarm.engineapi;

import java.util.Optional;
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

    public String engineVersion() {
        return text("/Description/Engine/EngineVersion");
    }

    /** Returns the object with the node's {@code OS} and {@code Architecture}. */
    public JsonNode platform() {
        return json.at("/Description/Platform");
    }

    /** Returns the object with the node's {@code NanoCPUs} and {@code MemoryBytes}. */
    public JsonNode resources() {
        return json.at("/Description/Resources");
    }

    /** Returns the root certificate that the node trusts, if it reports one. */
    public Optional<String> trustRoot() {
        return json.at("/Description/TLSInfo/TrustRoot").stringValueOpt();
    }

    /** Returns the public key of the CA that issued the node's certificate. */
    public String issuerKey() {
        return text("/Description/TLSInfo/CertIssuerPublicKey");
    }

    private String text(String pointer) {
        return json.at(pointer).asString("");
    }
}
