package io.skep.swarm.recovery;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;

/**
 * The host on which a swarm is restored from a backup.
 *
 * @param root the data root of the host's engine
 * @param unpacked whether an interrupted restore has already extracted the backup on this host
 */
public record RestoreTarget(Address host, String root, boolean unpacked) {

    /**
     * Finds the host with the given name. Unless an interrupted restore is being resumed, the host must not be in a
     * swarm and the old swarm must not be reachable.
     *
     * @throws UserError if the host is unknown or one of these conditions is not met
     */
    public static RestoreTarget of(ReadContext window, String name, String sha256)
            throws RemoteException, InterruptedException {
        Address host = HostLookup.among(window.outputs("host").keySet(), name)
                .orElseThrow(() -> new UserError("Host " + name + " is not in the state. Known hosts: " + window.outputs("host").keySet().stream().map(ObjectNames::shown).toList() + ". To create only a host and its engine, run `skep apply -target='" + (name.startsWith("host.") ? name.replaceFirst("host", "engine") : "engine." + name) + "'`. For one instance of a block, use engine.NAME[\"KEY\"]."));
        EngineReader engine = HostEngines.look(window, host);
        String root = DataRoot.of(engine);
        boolean unpacked =
                window.look(host).look(RaftCommands.unpacked(root, sha256)).ok();
        if (!unpacked && Managers.find(window) instanceof Managers.Found.Reached reached) {
            throw new UserError("The swarm is still running: manager " + reached.engine().host() + " is reachable. A backup can be restored only if the swarm is lost.");
        }
        if (!unpacked && !Membership.of(engine).inactive()) {
            throw new UserError(name + " is in a swarm. A backup can be restored only on a host that is not in one." + " Choose another host, or run `docker swarm leave --force` on this one.");
        }
        return new RestoreTarget(host, root, unpacked);
    }
}
