package io.skep.swarm.engineapi;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reads the Engine API's swarm object. The copy that a manager includes in {@code /info} has no join tokens. */
public record SwarmView(JsonNode json) {
    public static final SwarmView NONE = new SwarmView(MissingNode.getInstance());

    /** Returns the swarm's ID, or an empty string if the engine is not a manager with a leader. */
    public String id() {
        return json.path("ID").asString("");
    }

    public JsonNode spec() {
        return json.path("Spec");
    }

    public JsonNode labels() {
        return json.at("/Spec/Labels");
    }

    public boolean isAutolocked() {
        return json.at("/Spec/EncryptionConfig/AutoLockManagers").asBoolean(false);
    }

    /** Returns the pools from which the swarm allocates subnets. */
    public List<String> addressPools() {
        List<String> pools = json.path("DefaultAddrPool")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
        return pools.isEmpty() ? List.of("10.0.0.0/8") : pools;
    }

    public int subnetSize() {
        return json.path("SubnetSize").asInt(24);
    }

    /** Returns the root certificate, in PEM. */
    public String trustRoot() {
        return json.at("/TLSInfo/TrustRoot").asString("");
    }

    /** Returns whether the nodes are switching from one root certificate to another. */
    public boolean isRotatingRoot() {
        return json.path("RootRotationInProgress").asBoolean(false);
    }

    public String joinToken(boolean manager) {
        return json.path("JoinTokens").path(manager ? "Manager" : "Worker").asString("");
    }

    /** Returns the ID only, because the object may contain the join tokens. */
    @Override
    public String toString() {
        return "swarm " + id();
    }

    /** Returns the public key of the CA that issues new certificates. */
    public String issuerKey() {
        return json.at("/TLSInfo/CertIssuerPublicKey").asString("");
    }
}
