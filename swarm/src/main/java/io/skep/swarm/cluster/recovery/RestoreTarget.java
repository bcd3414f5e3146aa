package io.skep.swarm.cluster.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.SwarmDirectory;
import io.skep.swarm.node.model.NodeIdentity;
import java.util.Optional;

/**
 * The host on which a swarm is restored from a backup.
 *
 * @param dataRoot the data root of the host's engine
 * @param unpacked whether an interrupted restore has already extracted the backup on this host
 */
public record RestoreTarget(Address host, String dataRoot, boolean unpacked) {

    /**
     * Finds the host with the given name. Unless an interrupted restore is being resumed, the host must not be in another
     * swarm and the old swarm must not be reachable.
     *
     * @throws UserError if the host is unknown or one of these conditions is not met
     */
    public static RestoreTarget resolve(ReadContext context, String name, BackupMetadata backup)
            throws RemoteException, InterruptedException {
        Address host = HostLookup.find(context, name)
                .orElseThrow(() -> new UserError("Host " + name + " is not in the state. Known hosts: "
                        + context.outputs(Kinds.HOST).keySet().stream()
                                .map(Address::label)
                                .toList() + ". To create only a host and its engine, run `skep apply -target='"
                        + (name.startsWith("host.") ? name.replaceFirst("host", "engine") : "engine." + name)
                        + "'`. For one instance of a block, use engine.NAME[\"KEY\"]."));
        EngineReader engine = HostEngines.reader(context, host);
        String dataRoot = engine.info().dataRoot();
        boolean unpacked = context.connectReadOnly(host)
                .query(RaftCommands.testRestoreMarker(dataRoot, backup.sha256()))
                .isSuccess();
        if (!unpacked && Managers.find(context) instanceof Managers.SearchResult.Reached manager) {
            throw new UserError("The swarm is still running: manager "
                    + manager.engine().host() + " is reachable. A backup can be restored only if the swarm is lost.");
        }
        if (!unpacked) {
            requireRestorable(context, host, Optional.of(backup.clusterId()));
        }
        return new RestoreTarget(host, dataRoot, unpacked);
    }

    /**
     * Fails if the host is a working manager or belongs to another swarm. Any other member of the lost swarm is accepted,
     * because the restore keeps its directory.
     */
    static void requireRestorable(ReadContext context, Address host, Optional<String> clusterId)
            throws RemoteException, InterruptedException {
        Membership membership = Membership.of(HostEngines.reader(context, host));
        Optional<String> hostClusterId =
                NodeIdentity.of(context, host, membership).map(NodeIdentity::clusterId);
        boolean accepted = hostClusterId.isPresent()
                ? hostClusterId.equals(clusterId) && membership.clusterId().isEmpty()
                : membership.isInactive() || membership.isJoinIncomplete();
        if (!accepted) {
            throw new UserError(
                    host.label() + " is in a swarm that the backup would replace. Choose another host if you can.",
                    SwarmDirectory.stepsToLeave(context, host, membership));
        }
    }
}
