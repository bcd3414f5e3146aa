package io.skep.swarm.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.impact.NodeWorkload;
import io.skep.swarm.impact.SwarmSurvey;
import io.skep.swarm.manager.DataRoot;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.manager.Managers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * The manager that a backup is taken from, with a description of the swarm at that time.
 *
 * @param address the address of the manager's node
 * @param dataRoot the data root of its engine
 * @param managerCount the number of managers in the swarm
 * @param workload the tasks that stop with its engine
 */
public record BackupSource(
        Address address, String dataRoot, int managerCount, BackupMetadata metadata, NodeWorkload workload) {

    /**
     * Selects a reachable manager: the requested one, or else the one whose tasks are missed least, and the first by name
     * among equals. The leader is selected by default only if it is the sole manager.
     *
     * @param requestedHost the address of the manager's host, or its label if that is unique. Empty selects a manager
     *     automatically.
     */
    public static BackupSource select(ReadContext context, Optional<String> requestedHost, Instant createdAt)
            throws RemoteException, InterruptedException {
        Managers.SearchResult.Reached reached = requireManager(context);
        EngineReader manager = reached.engine();
        SwarmSurvey survey = SwarmSurvey.read(manager);
        List<ObjectNode> nodes = survey.nodes();
        List<ObjectNode> managers =
                nodes.stream().filter(node -> node.has("ManagerStatus")).toList();
        Map<Address, ObjectNode> candidates = reachableManagers(context, managers);
        Optional<Address> requestedAddress = requestedHost.flatMap(name -> HostLookup.find(context, name));
        Map.Entry<Address, ObjectNode> selected = candidates.entrySet().stream()
                .filter(candidate -> requestedHost.isEmpty()
                        || requestedAddress
                                .filter(candidate.getKey().host()::equals)
                                .isPresent())
                .filter(candidate ->
                        requestedHost.isPresent() || managers.size() == 1 || !isLeader(candidate.getValue()))
                .min(Comparator.comparing(
                        candidate -> workload(survey, candidate.getValue()), NodeWorkload.LEAST_HARM_FIRST))
                .orElseThrow(() -> new UserError(requestedHost
                                .map(name -> name + " is not a reachable manager. ")
                                .orElse("There is no reachable manager to back up other than the leader. ")
                        + "Reachable managers: "
                        + candidates.keySet().stream().map(Address::label).toList() + "."));
        Address address = selected.getKey();
        ObjectNode managerNode = selected.getValue();
        String unlockKey = manager.getObject(ApiPath.to("/swarm/unlockkey"))
                .path("UnlockKey")
                .asString("");
        BackupMetadata metadata = new BackupMetadata(
                context.ownership().topology(),
                context.ownership().lineage(),
                reached.membership().clusterId(),
                address.label(),
                managerNode.path("ID").asString(""),
                managerNode.path("Status").path("Addr").asString(""),
                managerNode
                        .path("Description")
                        .path("Engine")
                        .path("EngineVersion")
                        .asString(""),
                createdAt,
                !unlockKey.isEmpty(),
                unlockKey,
                nodes.stream().map(BackupSource::describeNode).toList(),
                "",
                0);
        return new BackupSource(
                address,
                DataRoot.of(HostEngines.reader(context, address)),
                managers.size(),
                metadata,
                workload(survey, managerNode));
    }

    private static NodeWorkload workload(SwarmSurvey survey, ObjectNode node) {
        return NodeWorkload.of(survey, node.path("ID").asString(""));
    }

    /** Returns the backup's metadata with the checksum and size of its archive. */
    public BackupMetadata metadataFor(byte[] archive) {
        return new BackupMetadata(
                metadata.topology(),
                metadata.lineage(),
                metadata.clusterId(),
                metadata.host(),
                metadata.nodeId(),
                metadata.address(),
                metadata.engineVersion(),
                metadata.createdAt(),
                metadata.autolocked(),
                metadata.unlockKey(),
                metadata.nodes(),
                Sha256.hex(archive),
                archive.length);
    }

    /** Fails unless the swarm survives stopping this manager for the backup, or the user has accepted the loss of quorum. */
    public void requireSafeToStop(boolean acceptQuorumLoss, String program) {
        if (managerCount < 3 && !acceptQuorumLoss) {
            throw new UserError("The swarm has " + Wording.count(managerCount, "manager")
                    + ". Stopping a manager's engine for the backup loses the quorum and stops the tasks on that node."
                    + " To back up anyway, run `" + program + " swarm backup -without-majority`.");
        }
        if (managerCount < 3 && metadata.autolocked()) {
            throw new UserError("The swarm is autolocked and has " + Wording.count(managerCount, "manager")
                    + ", so a manager could not be unlocked after its engine was stopped. Nothing was changed.");
        }
    }

    /**
     * Downloads the archive that the manager created, writes it encrypted and verifies it by reading it back. Returns
     * the size of the archive in bytes.
     */
    public int download(ReadContext context, Path file, StateEncryption encryption)
            throws RemoteException, InterruptedException {
        byte[] archive = context.connectReadOnly(address.host())
                .download(RecoveryOperations.backupArchivePath(dataRoot))
                .orElseThrow(
                        () -> new RemoteException(address.label() + ": the backup archive no longer exists", true));
        BackupFile backup = new BackupFile(metadataFor(archive), archive);
        backup.validate("The archive created on " + address.label());
        backup.write(file, encryption);
        BackupFile.read(file, encryption);
        return archive.length;
    }

    private static Managers.SearchResult.Reached requireManager(ReadContext context)
            throws RemoteException, InterruptedException {
        return switch (Managers.find(context)) {
            case Managers.SearchResult.Reached reached -> reached;
            case Managers.SearchResult.NoSwarm() -> throw new UserError("There is no swarm to back up.");
            case Managers.SearchResult.Unavailable unavailable -> throw unavailable.error();
        };
    }

    private static Map<Address, ObjectNode> reachableManagers(ReadContext context, List<ObjectNode> managers) {
        Map<Address, ObjectNode> candidates = new TreeMap<>();
        context.outputs(Kinds.NODE)
                .forEach((address, outputs) -> managers.stream()
                        .filter(managerNode -> Values.textOf(outputs, "node_id")
                                .filter(id -> id.equals(managerNode.path("ID").asString("")))
                                .isPresent())
                        .filter(managerNode -> managerNode
                                .path("ManagerStatus")
                                .path("Reachability")
                                .asString("")
                                .equals("reachable"))
                        .forEach(managerNode -> candidates.put(address, managerNode)));
        return candidates;
    }

    private static boolean isLeader(ObjectNode managerNode) {
        return managerNode.path("ManagerStatus").path("Leader").asBoolean(false);
    }

    private static String describeNode(ObjectNode node) {
        return node.path("Description").path("Hostname").asString("?") + " ("
                + node.path("Spec").path("Role").asString("") + ")";
    }
}
