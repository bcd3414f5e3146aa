package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import java.util.List;
import java.util.Optional;

/**
 * Determines whether restarted managers need the swarm's unlock key, and obtains that key. Used during planning and by
 * the steps around a restart. A key is only ever sent in the body of a single request.
 */
public final class Autolock {

    /** The name of the attribute in the {@code swarm} block. */
    public static final String SETTING = "autolock";

    /** The environment variable in which the user supplies a saved copy of the unlock key. */
    public static final String KEY_VARIABLE = "SKEP_UNLOCK_KEY";

    /** What the user does about locked managers that no other manager can unlock. */
    public static final List<NextStep> UNLOCK_STEPS = List.of(
            NextStep.manual(
                    "Set " + KEY_VARIABLE + " to the unlock key, unless skep has the current one in .skep/keys."),
            NextStep.skep("swarm", "unlock"));

    private Autolock() {}

    /**
     * Returns whether autolock is enabled at the time the plan changes engines. Uses the observed value, because the
     * swarm's settings are updated after the engines.
     */
    public static boolean isEnabled(PlanContext context) {
        return context.observed(Cluster.ADDRESS) instanceof Observed.Present(Entries values, Entries _)
                && Cluster.ObservedSwarm.of(values).autolock();
    }

    /**
     * Returns whether autolock is enabled, or might be because no manager responded during the refresh. The unlock
     * steps do nothing if it is disabled.
     */
    public static boolean mayBeEnabled(PlanContext context) {
        return isEnabled(context) || context.observed(Cluster.ADDRESS) instanceof Observed.Unreachable;
    }

    /**
     * Fetches the unlock key from a manager. Returns an empty string if no key is needed, and fails if no manager
     * responds in time.
     */
    public static String fetchKey(ApplyContext context) throws RemoteException, InterruptedException {
        return Managers.execute(context, EngineApi::unlockKey);
    }

    /**
     * Sends a key to a locked manager. Returns the engine's error if it rejects the key, and empty if it is no longer
     * locked. A manager without a quorum accepts the key, but never answers.
     *
     * @throws RemoteException if the manager is still locked for another reason
     */
    public static Optional<EngineError> sendKey(EngineApi engine, String key)
            throws RemoteException, InterruptedException {
        try {
            engine.post(ApiPath.to("/swarm/unlock"), EngineJson.object().put("UnlockKey", key));
            return Optional.empty();
        } catch (RemoteException failure) {
            if (!Membership.of(engine).isLocked()) {
                return Optional.empty();
            }
            if (failure instanceof EngineError rejection && !rejection.retryable()) {
                return Optional.of(rejection);
            }
            throw failure;
        }
    }

    /** Returns the step that shows the user the current key. */
    public static NextStep printKey(Address manager) {
        return new NextStep.RunOnHost(manager.label(), "docker swarm unlock-key -q");
    }

    /** Returns the key that the user supplied, which may be outdated. */
    public static Optional<String> userKey(ApplyContext context) {
        return context.secretFromEnvironment(KEY_VARIABLE);
    }

    /** Returns the message for a locked manager that no other manager can unlock, without a final period. */
    public static String lockedMessage(Address host) {
        return host.label() + " is locked";
    }
}
