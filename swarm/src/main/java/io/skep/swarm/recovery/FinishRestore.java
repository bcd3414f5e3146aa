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
 * Removes the mark by which a restoration that is broken off goes on: what is typed after the last step is a restoration of its own, which
 * is refused while the swarm is there.
 *
 * @param address of the swarm
 * @param host on which the swarm goes on
 * @param sha256 checksum of the archive it came out of
 */
public record FinishRestore(Address address, Address host, String sha256) implements Step {

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return "Remove the mark of the restoration from " + ObjectNames.shown(host);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String root = DataRoot.of(HostEngines.look(world, host));
        CommandResult output = world.connect(host).run(RaftCommands.unmark(root, sha256));
        if (!output.ok()) {
            throw new RemoteException(
                    ObjectNames.shown(host) + ": the mark in " + root + "/swarm cannot be removed: " + CommandError.by(output),
                    false);
        }
        return Entries.NONE;
    }
}
