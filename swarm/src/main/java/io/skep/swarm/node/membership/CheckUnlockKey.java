package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.Quorum;
import java.util.Optional;

/**
 * Prevents the only manager of an autolocked swarm from being restarted unless the user has supplied the unlock key. No
 * other manager could provide the key afterward, so the swarm would be lost. Keeping the key in memory is not enough,
 * because this process may be killed. Changes nothing.
 */
public record CheckUnlockKey(Address address) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Check that " + address.label() + " can be unlocked";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Optional<String> id = NodeDocument.recordedId(world, address);
        if (id.isEmpty()
                || Managers.find(world) instanceof Managers.Found.Gone
                || !Quorum.read(world, id.get()).last()) {
            return Entries.NONE;
        }
        String key = Autolock.key(world);
        Optional<String> kept = Autolock.kept(world);
        if (key.isEmpty() || kept.equals(Optional.of(key))) {
            return Entries.NONE;
        }
        throw new RemoteException(
                address.label() + " was not changed: it is the only manager and would be locked after a restart, and " + Autolock.VARIABLE + (kept.isEmpty() ? " is not set" : " is not the swarm's key") + ". Run `docker swarm unlock-key -q` on the host and store the key safely. Then set " + Autolock.VARIABLE + " to the key and run `skep apply`",
                false);
    }
}
