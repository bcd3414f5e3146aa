package io.skep.swarm.cluster.recovery;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;

/**
 * Puts a backup's archive on a host, readable by root only, for {@link UnpackRaft}.
 *
 * @param address the address of the swarm
 * @param backup has the swarm's keys, so it is never stored with the step. Only a command's plan has this step, and
 *     such a plan is not saved.
 */
public record UploadRaft(
        Address address, Address host, @JsonIgnore BackupFile backup) implements ClusterStep.OnHost, Step.Harmless {
    @Override
    public String title() {
        return "Upload the backup to " + host.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String path = RaftCommands.restoreArchivePath(HostEngines.dataRoot(context, host));
        context.connect(host).upload(backup.archive(), path, "0600");
        return Entries.NONE;
    }
}
