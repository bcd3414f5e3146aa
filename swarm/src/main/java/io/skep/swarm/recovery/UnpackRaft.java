package io.skep.swarm.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;

/**
 * Puts the raft log, certificates and keys out of an archive that waits on a host in the place of its engine's own. Refused on a
 * host that is in a swarm, unless that came out of the same archive.
 *
 * @param address of the swarm
 * @param host where the archive is
 * @param sha256 its checksum
 * @param stamp the moment of the operation: each is an act of its own
 */
public record UnpackRaft(Address address, Address host, String sha256, String stamp) implements Step {

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return "Unpack the backup on " + ObjectNames.shown(host) + " and start its engine from it";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineReader engine = HostEngines.look(world, host);
        String root = DataRoot.of(engine);
        Connection connection = world.connect(host);
        if (!connection.run(RaftCommands.unpacked(root, sha256)).ok()
                && !Membership.of(engine).inactive()) {
            throw new RemoteException(
                    ObjectNames.shown(host) + " is in a swarm; a backup is restored on a host that is in none. Choose another"
                            + " host, or have it leave: type docker swarm leave --force there",
                    false);
        }
        CommandResult output = connection.runDetached(world.stepId(), RaftCommands.unpack(root, sha256, stamp), world::say);
        if (!output.ok()) {
            throw new RemoteException(
                    ObjectNames.shown(host) + ": the backup was not unpacked, or its engine did not start from it. It said: "
                            + CommandError.by(output),
                    false);
        }
        return Entries.NONE;
    }
}
