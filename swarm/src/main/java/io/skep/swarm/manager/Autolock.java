package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.ApiPath;
import java.util.Optional;

/**
 * Whether managers that start again wait for the swarm's unlock key, and where that key comes from. Asked by plans and by the acts around a restart.
 * A key goes into the body of one request, and nowhere else.
 */
public final class Autolock {

    /** The setting of the swarm. */
    public static final String SETTING = "autolock";

    /** The variable of the environment in which somebody gives the copy of the key that they kept. */
    public static final String VARIABLE = "SKEP_UNLOCK_KEY";

    private Autolock() {}

    /** Whether it is on while a plan changes engines: as it was seen, for the swarm's own settings change after those. */
    public static boolean isOn(PlanContext planned) {
        return planned.seen(Cluster.ADDRESS) instanceof Observed.Present(Entries values, Entries _)
                && Values.boolOf(values, SETTING).orElse(false);
    }

    /** The same where no manager answered the look: the acts for it do nothing where it is off. */
    public static boolean mayBeOn(PlanContext planned) {
        return isOn(planned) || planned.seen(Cluster.ADDRESS) instanceof Observed.Unreachable;
    }

    /** Whether it is on in the swarm that a manager speaks for. */
    public static boolean isOn(Membership manager) {
        return manager.cluster()
                .path("Spec")
                .path("EncryptionConfig")
                .path("AutoLockManagers")
                .asBoolean(false);
    }

    /** The key as a manager tells it; empty where none is needed. Fails where no manager answers in time. */
    public static String key(ApplyContext world) throws RemoteException, InterruptedException {
        return Managers.act(world, manager -> manager.object(ApiPath.to("/swarm/unlockkey")))
                .path("UnlockKey")
                .asString("");
    }

    /** The copy that somebody gave, which need not be the newest. */
    public static Optional<String> kept(ApplyContext world) {
        return world.secret(VARIABLE);
    }

    /** What to do about a locked manager that no other can unlock, as a sentence without its full stop. */
    public static String advice(Address host) {
        return ObjectNames.shown(host) + " is locked: put the key that docker swarm unlock-key told into " + VARIABLE
                + " and type skep swarm unlock";
    }
}
