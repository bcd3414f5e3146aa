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
 * Copies a manager's raft log, certificates and keys on its own host, before anything is done to them.
 *
 * @param address of the swarm
 * @param host of the manager
 * @param stamp the moment of the operation, in the copy's name
 */
public record CopyRaft(Address address, Address host, String stamp) implements Step {

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return "Keep a copy of the raft log on " + ObjectNames.shown(host);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String root = DataRoot.of(HostEngines.look(world, host));
        Connection connection = world.connect(host);
        CommandResult output = connection.runDetached(world.stepId(), RaftCommands.keep(root, stamp), world::say);
        if (!output.ok()) {
            throw new RemoteException(
                    ObjectNames.shown(host) + ": the raft log could not be copied to " + RaftCommands.kept(root, stamp)
                            + "; nothing was changed. It said: " + CommandError.by(output),
                    false);
        }
        world.say("Kept as " + RaftCommands.kept(root, stamp));
        return Entries.NONE;
    }
}
