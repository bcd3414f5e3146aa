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
 * Removes the marker file that allows an interrupted restore to resume. After this last step, running the command again
 * counts as a new restore, which is refused while the swarm is running.
 *
 * @param address the address of the swarm
 * @param host the host on which the swarm was restored
 * @param sha256 the checksum of the restored archive
 */
public record FinishRestore(Address address, Address host, String sha256) implements ClusterStep.OnHost, Step.Harmless {

    @Override
    public String title() {
        return "Remove the restore marker from " + host.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String dataRoot = HostEngines.dataRoot(context, host);
        CommandResult result = context.connect(host).run(RaftCommands.removeRestoreMarker(dataRoot, sha256));
        RaftCommands.requireSuccess(
                result, host.label() + ": failed to remove the restore marker in " + dataRoot + "/swarm: ");
        return Entries.NONE;
    }
}
