package io.skep.swarm.cluster.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.cluster.StoredUnlockKey;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Unlocks managers with the key that the user has supplied, or else skep's copy, when no unlocked manager is left to supply it. One step
 * unlocks them all at once, because an engine answers the request only when its swarm has a quorum.
 *
 * @param address the address of the swarm
 */
public record UnlockManagers(Address address) implements ClusterStep {
    @Override
    public String title() {
        return "Unlock the managers that are locked";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return context.addresses(Kinds.NODE).stream()
                .filter(node -> NodeOutputs.of(context.storedOutputs(node)).isManager())
                .<Effect>map(Effect.UnlocksNode::new)
                .toList();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String key = Autolock.userKey(context)
                .or(new StoredUnlockKey(context.dataDirectory())::read)
                .orElseThrow(() -> new UserError(Autolock.KEY_VARIABLE + " is not set.", Autolock.UNLOCK_STEPS));
        LockedManagers locked = LockedManagers.read(context);
        List<String> failures = new ArrayList<>(locked.failures());
        FanOut.map(locked.nodes(), manager -> unlock(context, manager, key))
                .forEach(failure -> failure.ifPresent(failures::add));
        if (!failures.isEmpty()) {
            throw new RemoteException(String.join("; ", failures), /* retryable= */ false)
                    .advising(LockedManagers.nextSteps(context));
        }
        return Entries.NONE;
    }

    /** Returns why the manager is still locked. One that has accepted the key may still be waiting for a quorum. */
    private static Optional<String> unlock(ApplyContext context, Address manager, String key)
            throws InterruptedException {
        try {
            Optional<EngineError> rejection = Autolock.sendKey(HostEngines.api(context, manager), key);
            if (rejection.isEmpty()) {
                context.note(manager.label() + " has accepted the key");
            }
            return rejection.map(error -> manager.label() + ": the manager rejected the unlock key in "
                    + (Autolock.userKey(context).isPresent()
                            ? Autolock.KEY_VARIABLE
                            : ".skep/" + GeneratedKeys.UNLOCK_KEY)
                    + " (" + error.engineMessage() + ")");
        } catch (RemoteException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
