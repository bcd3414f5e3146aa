package io.skep.swarm.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.manager.Managers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * The manager that a backup is taken from, with a description of the swarm at that time.
 *
 * @param address the address of the manager's node
 * @param root the data root of its engine
 * @param managers the number of managers in the swarm
 */
public record BackupSource(Address address, String root, int managers, BackupMetadata facts) {

    /**
     * Selects a reachable manager: the requested one, or else the first by name that is not the leader. The leader is
     * selected by default only if it is the sole manager.
     *
     * @param asked the address of the manager's host, or its label if that is unique. Empty selects a manager
     *     automatically.
     */
    public static BackupSource of(ReadContext window, Optional<String> asked, Instant at)
            throws RemoteException, InterruptedException {
        Managers.Found.Reached reached = reached(window);
        EngineReader manager = reached.engine();
        List<ObjectNode> entries = manager.list(ApiPath.to("/nodes"));
        List<ObjectNode> managers =
                entries.stream().filter(node -> node.has("ManagerStatus")).toList();
        Map<Address, ObjectNode> candidates = candidates(window, managers);
        List<Address> hosts =
                candidates.keySet().stream().map(node -> node.as("host")).toList();
        Optional<Address> named = asked.flatMap(name -> HostLookup.among(hosts, name));
        Map.Entry<Address, ObjectNode> chosen = candidates.entrySet().stream()
                .filter(each -> asked.isEmpty()
                        || named.filter(each.getKey().as("host")::equals).isPresent())
                .filter(each -> asked.isPresent() || managers.size() == 1 || !leads(each.getValue()))
                .findFirst()
                .orElseThrow(() -> new UserError(asked.map(name -> name + " is not a reachable manager. ").orElse("There is no reachable manager to back up other than the leader. ") + "Reachable managers: " + candidates.keySet().stream().map(ObjectNames::shown).toList() + "."));
        Address address = chosen.getKey();
        ObjectNode entry = chosen.getValue();
        String key =
                manager.object(ApiPath.to("/swarm/unlockkey")).path("UnlockKey").asString("");
        BackupMetadata facts = new BackupMetadata(
                window.ownership().topology(),
                window.ownership().lineage(),
                reached.membership().clusterId(),
                address.label(),
                entry.path("ID").asString(""),
                entry.path("Status").path("Addr").asString(""),
                entry.path("Description").path("Engine").path("EngineVersion").asString(""),
                at,
                !key.isEmpty(),
                key,
                entries.stream().map(BackupSource::named).toList(),
                "",
                0);
        return new BackupSource(address, DataRoot.of(HostEngines.look(window, address)), managers.size(), facts);
    }

    /** Returns the backup's metadata with the checksum and size of its archive. */
    public BackupMetadata with(byte[] archive) {
        return new BackupMetadata(
                facts.topology(),
                facts.lineage(),
                facts.cluster(),
                facts.host(),
                facts.node(),
                facts.address(),
                facts.engine(),
                facts.at(),
                facts.autolocked(),
                facts.unlockKey(),
                facts.nodes(),
                Sha256.hex(archive),
                archive.length);
    }

    /** Fails unless the swarm survives stopping this manager for the backup, or the user has accepted the loss of quorum. */
    public void requireSafeToStop(boolean acceptQuorumLoss, String program) {
        if (managers < 3 && !acceptQuorumLoss) {
            throw new UserError("The swarm has " + managers + (managers == 1 ? " manager" : " managers") + ". Stopping a manager's engine for the backup loses the quorum and stops the tasks on that node." + " To back up anyway, run `" + program + " swarm backup -without-majority`.");
        }
        if (managers < 3 && facts.autolocked()) {
            throw new UserError("The swarm is autolocked and has " + managers + (managers == 1 ? " manager" : " managers") + ", so a manager could not be unlocked after its engine was stopped. Nothing was changed.");
        }
    }

    /**
     * Downloads the archive that the manager created, writes it encrypted and verifies it by reading it back. Returns
     * the size of the archive in bytes.
     */
    public int download(ReadContext window, Path file, StateEncryption sealing) throws RemoteException, InterruptedException {
        byte[] archive = window.look(address.as("host"))
                .download(RecoveryOperations.archive(root))
                .orElseThrow(() -> new RemoteException(address.label() + ": the backup archive no longer exists", true));
        BackupFile backup = new BackupFile(with(archive), archive);
        backup.check("The archive created on " + address.label());
        backup.write(file, sealing);
        BackupFile.read(file, sealing);
        return archive.length;
    }

    private static Managers.Found.Reached reached(ReadContext window) throws RemoteException, InterruptedException {
        return switch (Managers.find(window)) {
            case Managers.Found.Reached reached -> reached;
            case Managers.Found.Gone() -> throw new UserError("There is no swarm to back up.");
            case Managers.Found.Silent(String why, var _) -> throw new RemoteException(why, true);
        };
    }

    private static Map<Address, ObjectNode> candidates(ReadContext window, List<ObjectNode> managers) {
        Map<Address, ObjectNode> candidates = new TreeMap<>();
        window.outputs("node")
                .forEach((address, outputs) -> managers.stream()
                        .filter(entry -> Values.textOf(outputs, "node_id")
                                .filter(id -> id.equals(entry.path("ID").asString("")))
                                .isPresent())
                        .filter(entry -> entry.path("ManagerStatus")
                                .path("Reachability")
                                .asString("")
                                .equals("reachable"))
                        .forEach(entry -> candidates.put(address, entry)));
        return candidates;
    }

    private static boolean leads(ObjectNode entry) {
        return entry.path("ManagerStatus").path("Leader").asBoolean(false);
    }

    private static String named(ObjectNode entry) {
        return entry.path("Description").path("Hostname").asString("?") + " ("
                + entry.path("Spec").path("Role").asString("") + ")";
    }
}
