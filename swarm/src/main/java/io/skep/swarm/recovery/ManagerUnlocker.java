package io.skep.swarm.recovery;

import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Unlocks autolocked managers with a key that the user provides. This is needed when no unlocked manager is left to
 * supply the key.
 */
public final class ManagerUnlocker {
    /**
     * The outcome for all managers.
     *
     * @param unlockedCount how many were locked and are unlocked now
     * @param failures one message for each manager that rejected the key or could not be reached
     */
    public record UnlockResult(int unlockedCount, List<String> failures) {}

    private ManagerUnlocker() {}

    /**
     * Unlocks every locked manager, and continues after a failure.
     *
     * @param keyProvider supplies the unlock key; called only for a manager that is locked
     * @param onUnlocked called as soon as a manager is unlocked
     */
    public static UnlockResult unlockAll(
            HostAccess hostAccess, Function<Address, String> keyProvider, Consumer<Address> onUnlocked)
            throws InterruptedException {
        List<String> failures = new ArrayList<>();
        int unlockedCount = 0;
        for (Address manager : hostAccess.readContext().findByOutput("node", "role", "manager")) {
            try {
                EngineApi engine = HostEngines.api(hostAccess.connect(manager.as("host")), manager);
                if (Membership.of(engine).isLocked()) {
                    engine.post(
                            ApiPath.to("/swarm/unlock"),
                            EngineJson.object().put("UnlockKey", keyProvider.apply(manager)));
                    onUnlocked.accept(manager);
                    unlockedCount++;
                }
            } catch (EngineError e) {
                failures.add(manager.label() + ": the manager rejected the unlock key in " + Autolock.KEY_VARIABLE
                        + " (" + e.engineMessage() + ")");
            } catch (RemoteException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        return new UnlockResult(unlockedCount, List.copyOf(failures));
    }
}
