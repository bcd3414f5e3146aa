package io.skep.swarm.recovery;

import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeOutputs;
import java.util.List;
import java.util.function.Function;

/**
 * Unlocks autolocked managers with a key that the user provides. This is needed when no unlocked manager is left to
 * supply the key.
 */
public final class ManagerUnlocker {

    /** What happened to one manager. */
    public sealed interface Outcome {
        /** The manager was not locked. */
        record NotLocked() implements Outcome {}

        /** The manager accepted the key. It may still be waiting for a quorum. */
        record Unlocked(Address manager) implements Outcome {}

        /** The manager rejected the key, or could not be reached. */
        record Failed(String message) implements Outcome {}
    }

    private ManagerUnlocker() {}

    /**
     * Unlocks all locked managers at once, because an engine answers the request only when its swarm has a quorum.
     *
     * @param keyProvider supplies the unlock key; called only for a manager that is locked
     */
    public static List<Outcome> unlockAll(HostAccess hostAccess, Function<Address, String> keyProvider)
            throws InterruptedException {
        List<Address> managers = NodeOutputs.storedManagers(hostAccess.readContext());
        return FanOut.map(managers, manager -> unlock(hostAccess, manager, keyProvider));
    }

    private static Outcome unlock(HostAccess hostAccess, Address manager, Function<Address, String> keyProvider)
            throws InterruptedException {
        try {
            EngineApi engine = HostEngines.api(hostAccess.connect(manager.host()), manager);
            if (!Membership.of(engine).isLocked()) {
                return new Outcome.NotLocked();
            }
            return Autolock.sendKey(engine, keyProvider.apply(manager))
                    .<Outcome>map(rejection ->
                            new Outcome.Failed(manager.label() + ": the manager rejected the unlock key in "
                                    + Autolock.KEY_VARIABLE + " (" + rejection.engineMessage() + ")"))
                    .orElse(new Outcome.Unlocked(manager));
        } catch (RemoteException e) {
            return new Outcome.Failed(String.valueOf(e.getMessage()));
        }
    }
}
