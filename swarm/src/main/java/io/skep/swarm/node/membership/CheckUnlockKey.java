package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.node.model.Quorum;
import java.util.Optional;

/**
 * Prevents the only manager of an autolocked swarm from being restarted unless the user has supplied the unlock key. No
 * other manager could provide the key afterward, so the swarm would be lost. Keeping the key in memory is not enough,
 * because this process may be killed. Changes nothing.
 */
public record CheckUnlockKey(Address address) implements ClusterStep, Step.Harmless {

    @Override
    public String title() {
        return "Check that " + address.label() + " can be unlocked";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<String> id = NodeDocument.storedId(context, address);
        if (id.isEmpty()
                || Managers.hasNoSwarm(context)
                || !Quorum.read(context, id.get()).isLastManager()) {
            return Entries.NONE;
        }
        String key = Autolock.fetchKey(context);
        Optional<String> userKey = Autolock.userKey(context);
        if (key.isEmpty() || userKey.equals(Optional.of(key))) {
            return Entries.NONE;
        }
        throw new RemoteException(
                        address.label()
                                + " was not changed: it is the only manager and would be locked after a restart, and "
                                + Autolock.KEY_VARIABLE
                                + (userKey.isEmpty() ? " is not set" : " is not the swarm's key"),
                        /* retryable= */ false)
                .advising(
                        Autolock.printKey(address),
                        NextStep.manual("Store the key safely, and set " + Autolock.KEY_VARIABLE + " to it."));
    }
}
