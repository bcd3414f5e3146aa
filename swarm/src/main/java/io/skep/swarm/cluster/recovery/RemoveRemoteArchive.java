package io.skep.swarm.cluster.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;

/**
 * Removes a backup archive from its host after it was downloaded.
 *
 * @param address the address of the node
 */
public record RemoveRemoteArchive(Address address) implements ClusterStep.OnHost, Step.Harmless {

    @Override
    public String title() {
        return "Remove the archive from " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String dataRoot = HostEngines.dataRoot(context, address);
        CommandResult result = context.connect(host()).run(RaftCommands.removeArchive(dataRoot));
        RaftCommands.requireSuccess(
                result, address.label() + ": failed to remove " + RaftCommands.backupArchivePath(dataRoot) + ": ");
        return Entries.NONE;
    }
}
