package io.skep.swarm.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.HostEngines;

/**
 * Removes an archive that was fetched from its host.
 *
 * @param address of the node
 */
public record RemoveRemoteArchive(Address address) implements Step {

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Remove the archive from " + ObjectNames.shown(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String root = DataRoot.of(HostEngines.look(world, address));
        CommandResult output = world.connect(target()).run(RaftCommands.forget(root));
        if (!output.ok()) {
            throw new RemoteException(
                    ObjectNames.shown(address) + ": " + RaftCommands.archive(root) + " cannot be removed: " + CommandError.by(output),
                    false);
        }
        return Entries.NONE;
    }
}
