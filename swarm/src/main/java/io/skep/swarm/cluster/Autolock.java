package io.skep.swarm.cluster;

import io.skep.plans.apply.World;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Planned;
import io.skep.plans.resource.Seen;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.Names;
import io.skep.swarm.engineapi.Route;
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
    public static boolean isOn(Planned planned) {
        return planned.seen(Cluster.ADDRESS) instanceof Seen.Present(Entries values, Entries _)
                && Values.boolOf(values, SETTING).orElse(false);
    }

    /** The same where no manager answered the look: the acts for it do nothing where it is off. */
    public static boolean mayBeOn(Planned planned) {
        return isOn(planned) || planned.seen(Cluster.ADDRESS) instanceof Seen.Unreachable;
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
    public static String key(World world) throws RemoteException, InterruptedException {
        return Managers.act(world, manager -> manager.object(Route.to("/swarm/unlockkey")))
                .path("UnlockKey")
                .asString("");
    }

    /** The copy that somebody gave, which need not be the newest. */
    public static Optional<String> kept(World world) {
        return world.secret(VARIABLE);
    }

    /** What to do about a locked manager that no other can unlock, as a sentence without its full stop. */
    static String advice(Address host) {
        return Names.shown(host) + " is locked: put the key that docker swarm unlock-key told into " + VARIABLE
                + " and type skep swarm unlock";
    }
}
