package io.skep.swarm.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Cluster;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a backup says of itself.
 *
 * @param topology name
 * @param lineage of the state that the swarm's objects are marked with
 * @param cluster id of the swarm
 * @param host the manager it was taken of, as people call it, its {@code node} id and {@code address} then
 * @param engine version of its engine
 * @param at when
 * @param autolocked whether it needs an unlock key to be started from
 * @param unlockKey that key; empty where it needs none. Only ever written sealed, never shown
 * @param nodes of the swarm then: {@code alpha (manager)}
 * @param sha256 of the archive, and its {@code bytes}
 */
public record BackupMetadata(
        String topology,
        String lineage,
        String cluster,
        String host,
        String node,
        String address,
        String engine,
        Instant at,
        boolean autolocked,
        String unlockKey,
        List<String> nodes,
        String sha256,
        long bytes) {
    public BackupMetadata {
        nodes = List.copyOf(nodes);
    }

    /** Fails if the backup belongs to another state, or is of an autolocked swarm. */
    public void requireRestorable(State state) {
        if (!lineage.equals(state.lineage())) {
            throw new UserError("The backup is of the swarm of another state (lineage " + lineage
                    + ", topology " + topology + "), whose mark its objects bear. Bring that state back first:"
                    + " a copy by skep state push, or by skep recover -lineage=" + lineage + ".");
        }
        if (autolocked) {
            throw new UserError("The backup is of an autolocked swarm, and no engine can go on from one alone"
                    + " (moby/moby#36852). Turn autolock off before a backup is taken, and on again after it.");
        }
    }

    /** Fails if the state records another swarm than the one that was backed up. */
    public void requireSameSwarm(ReadContext window) {
        Optional<String> other = Cluster.id(window).filter(id -> !id.equals(cluster));
        if (other.isPresent()) {
            throw new UserError("The backup is of the swarm " + cluster + ", but the recorded one is "
                    + other.get() + ", which was begun later. To go back to the older one, bring the state of that time"
                    + " back first: skep state push COPY.");
        }
    }

    String text() {
        ObjectNode document = EngineJson.object()
                .put("topology", topology)
                .put("lineage", lineage)
                .put("cluster", cluster)
                .put("host", host)
                .put("node", node)
                .put("address", address)
                .put("engine", engine)
                .put("at", at.toString())
                .put("autolocked", autolocked)
                .put("unlock_key", unlockKey)
                .put("sha256", sha256)
                .put("bytes", bytes);
        ArrayNode list = document.putArray("nodes");
        nodes.forEach(list::add);
        return EngineJson.write(document);
    }

    static BackupMetadata read(String text) {
        JsonNode document = EngineJson.parse(text);
        return new BackupMetadata(
                document.path("topology").asString(""),
                document.path("lineage").asString(""),
                document.path("cluster").asString(""),
                document.path("host").asString(""),
                document.path("node").asString(""),
                document.path("address").asString(""),
                document.path("engine").asString(""),
                Instant.parse(document.path("at").asString("")),
                document.path("autolocked").asBoolean(false),
                document.path("unlock_key").asString(""),
                document.path("nodes")
                        .valueStream()
                        .map(node -> node.asString(""))
                        .toList(),
                document.path("sha256").asString(""),
                document.path("bytes").asLong(0));
    }

    /** Tells all but the key. */
    @Override
    public String toString() {
        return "backup of " + cluster + " at " + at;
    }
}
