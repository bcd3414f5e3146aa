package io.skep.swarm.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.HostEngines;

/**
 * Copies a manager's Raft log, certificates and keys on its own host, before a recovery modifies them.
 *
 * @param address the address of the swarm
 * @param host the manager's host
 * @param stamp the timestamp of the operation, which becomes part of the copy's name
 */
public record CopyRaft(Address address, Address host, String stamp) implements Step {

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return "Save a copy of the Raft log on " + ObjectNames.shown(host);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String root = DataRoot.of(HostEngines.look(world, host));
        Connection connection = world.connect(host);
        CommandResult output = connection.runDetached(world.stepId(), RaftCommands.keep(root, stamp), world::say);
        if (!output.ok()) {
            throw new RemoteException(
                    ObjectNames.shown(host) + ": failed to copy the Raft log to " + RaftCommands.kept(root, stamp) + ", so nothing was changed. Command output: " + CommandError.by(output),
                    false);
        }
        world.say("Saved the copy as " + RaftCommands.kept(root, stamp));
        return Entries.NONE;
    }
}
