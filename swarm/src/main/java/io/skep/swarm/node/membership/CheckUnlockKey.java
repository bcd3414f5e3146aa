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
 * Keeps the only manager of an autolocked swarm from being restarted unless somebody has its key: nobody could tell it afterwards, and the swarm would
 * be lost. It is not enough that this process could remember the key, since it may be killed. Changes nothing.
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
                address.label() + " is not touched: it is the only manager and would come back locked, and "
                        + Autolock.VARIABLE + (kept.isEmpty() ? " is not set" : " is not the swarm's key")
                        + ". Keep what docker swarm unlock-key -q prints there in a safe place, put it into "
                        + Autolock.VARIABLE + " and run skep apply",
                false);
    }
}
