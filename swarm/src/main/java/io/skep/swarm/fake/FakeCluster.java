package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Cluster;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds the cluster-wide state of a fake swarm: its spec, root CA certificate, join tokens and unlock key. Guarded by
 * the lock of the {@link FakeSwarm}.
 */
final class FakeCluster {

    private static final String DEFAULT_SPEC = """
            {"Labels":{},"Orchestration":{"TaskHistoryRetentionLimit":5},"Raft":{"SnapshotInterval":10000,"KeepOldSnapshots":0,\
            "LogEntriesForSlowFollowers":500,"ElectionTick":10,"HeartbeatTick":1},"Dispatcher":{"HeartbeatPeriod":5000000000},\
            "CAConfig":{"NodeCertExpiry":7776000000000000},"TaskDefaults":{},"EncryptionConfig":{"AutoLockManagers":false}}""";

    private static final long HOUR_NANOS = 3_600_000_000_000L;
    /** The number of times that the swarm must be inspected before a root CA rotation completes on all nodes. */
    private static final int READS_PER_ROTATION = 2;

    private final String id;
    private final ObjectNode document;
    private final Runnable save;

    /** Creates a cluster from the body of an init request or from a previously saved document. */
    FakeCluster(String id, ObjectNode document, Runnable save) {
        this.id = id;
        this.document = document;
        this.save = save;
        if (!document.has("Made")) {
            ObjectNode spec = (ObjectNode) EngineJson.parse(DEFAULT_SPEC);
            merge(spec, document.path("Spec"));
            document.set("Spec", spec);
            document.putObject("Made").put("Root", pem(id)).put("Version", 1);
            applyCaConfig(spec, 0);
            updateUnlockKey(false);
        }
    }

    /** Merges the overrides into the default spec, as the engine does once when it initializes a swarm. */
    private static void merge(ObjectNode target, JsonNode overrides) {
        overrides.properties().forEach(entry -> {
            if (entry.getValue() instanceof ObjectNode inner
                    && target.get(entry.getKey()) instanceof ObjectNode existing) {
                merge(existing, inner);
            } else {
                target.set(entry.getKey(), entry.getValue().deepCopy());
            }
        });
    }

    /** Returns everything that is saved of the cluster. */
    ObjectNode document() {
        return document;
    }

    long taskHistoryLimit() {
        return document.at("/Spec/Orchestration/TaskHistoryRetentionLimit").asLong(5);
    }

    boolean isAutolocked() {
        return document.at("/Spec/EncryptionConfig/AutoLockManagers").asBoolean(false);
    }

    /** Returns the unlock key, or an empty string if autolock is off. */
    String unlockKey() {
        int count = generatedState().path("Key").asInt(0);
        return count == 0 ? "" : "SWMKEY-1-" + id + "keynumber" + count;
    }

    String token(String role) {
        int count = generatedState().path(role).asInt(0);
        return "SWMTKN-1-" + Cluster.digest(root()) + "-" + id + "secretof" + role + (count == 0 ? "" : count);
    }

    ObjectNode description(boolean includeTokens) {
        ObjectNode description = EngineJson.object().put("ID", id);
        description
                .putObject("Version")
                .put("Index", generatedState().path("Version").asInt(1));
        description.set("Spec", document.path("Spec").deepCopy());
        description.putObject("TLSInfo").put("TrustRoot", root());
        description.put("RootRotationInProgress", isRotating());
        description.set("DefaultAddrPool", document.path("DefaultAddrPool"));
        description.put("SubnetSize", document.path("SubnetSize").asInt(24));
        description.put("DataPathPort", document.path("DataPathPort").asInt(4789));
        if (includeTokens) {
            description.putObject("JoinTokens").put("Manager", token("manager")).put("Worker", token("worker"));
        }
        return description;
    }

    FakeResponse update(Map<String, String> query, ObjectNode desired) {
        if (!query.getOrDefault("version", "")
                .equals(generatedState().path("Version").asString(""))) {
            return FakeResponse.outOfSequence();
        }
        JsonNode config = desired.path("CAConfig");
        if (config.path("NodeCertExpiry").asLong(HOUR_NANOS) < HOUR_NANOS) {
            return FakeResponse.invalid("minimum certificate expiry time is: 1h0m0s");
        } else if (config.has("SigningCAKey") && !config.has("SigningCACert")) {
            return FakeResponse.invalid("if a signing CA key is provided, the signing CA cert must also be provided");
        }
        ObjectNode spec = desired.deepCopy();
        long previousForceRotate = document.at("/Spec/CAConfig/ForceRotate").asLong(0);
        document.set("Spec", spec);
        applyCaConfig(spec, previousForceRotate);
        updateUnlockKey(query.containsKey("rotateManagerUnlockKey"));
        if (query.containsKey("rotateWorkerToken")) {
            increment("worker");
        }
        if (query.containsKey("rotateManagerToken")) {
            increment("manager");
        }
        increment("Version");
        save.run();
        return FakeResponse.empty();
    }

    String root() {
        return generatedState().path("Root").asString("");
    }

    boolean hasRotated() {
        return generatedState().has("Readings");
    }

    boolean isRotating() {
        return generatedState().has("Next");
    }

    /** Advances a root CA rotation. The old certificate is retired only after every node has received the new one. */
    void advanceRotation(boolean allNodesReady) {
        if (isRotating() && allNodesReady && increment("Readings") >= READS_PER_ROTATION) {
            generatedState().put("Root", generatedState().path("Next").asString(""));
            generatedState().remove("Next");
            increment("worker");
            increment("manager");
            increment("Version");
            save.run();
        }
    }

    /**
     * Starts a root CA rotation if the spec requests one. Removes the fields that Docker never returns: the signing
     * certificate, the signing key and the task defaults.
     */
    private void applyCaConfig(ObjectNode spec, long previousForceRotate) {
        // Docker Engine accepts task defaults but does not store them.
        spec.set("TaskDefaults", EngineJson.object());
        if (!(spec.path("CAConfig") instanceof ObjectNode config)) {
            return;
        }
        String signingCert = config.path("SigningCACert").asString("");
        config.remove("SigningCACert");
        config.remove("SigningCAKey");
        if (!signingCert.isEmpty()) {
            rotateTo(signingCert.strip() + "\n");
        } else if (config.path("ForceRotate").asLong(0) != previousForceRotate) {
            rotateTo(pem(id + "root" + increment("Roots")));
        }
    }

    private void rotateTo(String root) {
        if (!root.equals(root())) {
            generatedState().put("Next", root).put("Readings", 0);
        } else {
            generatedState().remove("Next");
        }
    }

    private void updateUnlockKey(boolean rotate) {
        if (!isAutolocked()) {
            generatedState().remove("Key");
        } else if (rotate || !generatedState().has("Key")) {
            generatedState().put("Key", increment("Keys"));
        }
    }

    private int increment(String name) {
        int next = generatedState().path(name).asInt(0) + 1;
        generatedState().put(name, next);
        return next;
    }

    private ObjectNode generatedState() {
        return (ObjectNode) document.path("Made");
    }

    private static String pem(String content) {
        return "-----BEGIN CERTIFICATE-----\n" + content + "\n-----END CERTIFICATE-----\n";
    }
}
