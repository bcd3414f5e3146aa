package io.skep.swarm.cluster.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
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
 * Describes a swarm backup and the swarm at the time it was taken.
 *
 * @param topology the name of the topology
 * @param lineage the state lineage in the ownership labels of the swarm's objects
 * @param clusterId the swarm ID
 * @param host the display name of the manager that was backed up
 * @param nodeId the node ID of that manager
 * @param address the IP address of that manager
 * @param engineVersion the engine version of that manager
 * @param createdAt when the backup was taken
 * @param autolocked whether an unlock key is needed to start from the backup
 * @param unlockKey the unlock key, or an empty string if none is needed. It is only written encrypted and is never
 *     displayed.
 * @param nodes the nodes of the swarm, each in the form {@code alpha (manager)}
 * @param sha256 the checksum of the archive
 * @param bytes the size of the archive
 */
public record BackupMetadata(
        String topology,
        String lineage,
        String clusterId,
        String host,
        String nodeId,
        String address,
        String engineVersion,
        Instant createdAt,
        boolean autolocked,
        String unlockKey,
        List<String> nodes,
        String sha256,
        long bytes) {
    public BackupMetadata {
        nodes = List.copyOf(nodes);
    }

    /** Returns this metadata with the checksum and the size of the backup's archive. */
    BackupMetadata withArchive(byte[] archive) {
        return new BackupMetadata(
                topology,
                lineage,
                clusterId,
                host,
                nodeId,
                address,
                engineVersion,
                createdAt,
                autolocked,
                unlockKey,
                nodes,
                Sha256.hex(archive),
                archive.length);
    }

    /** Fails if the backup belongs to another state or was taken from an autolocked swarm. */
    public void requireRestorable(State state) {
        if (!lineage.equals(state.lineage())) {
            throw new UserError(
                    "The backup belongs to a different state (lineage " + lineage + ", topology " + topology
                            + "), and its objects are labeled with that lineage.",
                    NextStep.manual(
                            "Restore that state: push a copy with `skep state push`, or run `skep recover -lineage="
                                    + lineage + "`."));
        }
        if (autolocked) {
            throw new UserError(
                    "The backup was taken from an autolocked swarm, which Docker Engine cannot restore from a single"
                            + " manager (moby/moby#36852). Disable autolock before taking a backup, and enable it again afterward.");
        }
    }

    /** Fails if the swarm in the state is not the one that was backed up. */
    public void requireSameSwarm(ReadContext context) {
        Optional<String> otherClusterId = Cluster.id(context).filter(id -> !id.equals(clusterId));
        if (otherClusterId.isPresent()) {
            throw new UserError(
                    "The backup is of swarm " + clusterId + ", but the state contains swarm " + otherClusterId.get()
                            + ", which was initialized later.",
                    NextStep.manual(
                            "To return to the older swarm, restore the state from that time with `skep state push COPY`."));
        }
    }

    String toJson() {
        ObjectNode document = EngineJson.object()
                .put("topology", topology)
                .put("lineage", lineage)
                .put("cluster", clusterId)
                .put("host", host)
                .put("node", nodeId)
                .put("address", address)
                .put("engine", engineVersion)
                .put("at", createdAt.toString())
                .put("autolocked", autolocked)
                .put("unlock_key", unlockKey)
                .put("sha256", sha256)
                .put("bytes", bytes);
        ArrayNode list = document.putArray("nodes");
        nodes.forEach(list::add);
        return EngineJson.write(document);
    }

    static BackupMetadata fromJson(String text) {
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
                        .map(nodeId -> nodeId.asString(""))
                        .toList(),
                document.path("sha256").asString(""),
                document.path("bytes").asLong(0));
    }

    /** Returns a short description that never includes the unlock key. */
    @Override
    public String toString() {
        return "backup of " + clusterId + " at " + createdAt;
    }
}
