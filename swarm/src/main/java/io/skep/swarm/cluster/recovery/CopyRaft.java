package io.skep.swarm.cluster.recovery;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.SwarmDirectory;

/**
 * Copies a manager's Raft log, certificates and keys on its own host, before a recovery modifies them.
 *
 * @param address the address of the swarm
 * @param host the manager's host
 * @param timestamp the timestamp of the operation, which becomes part of the copy's name
 */
public record CopyRaft(
        Address address,
        Address host,
        @JsonProperty("stamp") String timestamp) implements ClusterStep.OnHost, Step.Harmless {

    @Override
    public String title() {
        return "Save a copy of the Raft log on " + host.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String dataRoot = HostEngines.dataRoot(context, host);
        Connection connection = context.connect(host);
        CommandResult result =
                connection.runDetached(context.stepId(), SwarmDirectory.copy(dataRoot, timestamp), context::relay);
        RaftCommands.requireSuccess(
                result,
                host.label() + ": failed to copy the Raft log to "
                        + SwarmDirectory.copyPath(dataRoot, timestamp)
                        + ", so nothing was changed. Command output: ");
        context.progress("Saved the copy as " + SwarmDirectory.copyPath(dataRoot, timestamp));
        return Entries.NONE;
    }
}
