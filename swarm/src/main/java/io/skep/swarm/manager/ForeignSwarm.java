package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;

/** Advises on a host that is in another swarm than this state's. No advice erases that swarm. */
public final class ForeignSwarm {

    private ForeignSwarm() {}

    /** Returns what the user can do, as sentences without the final period. */
    public static String advice(ReadContext context, Address host, Membership membership)
            throws RemoteException, InterruptedException {
        if (isWorker(membership)) {
            return "It is a worker of that swarm. Run `docker swarm leave` on the host, or remove the host from the"
                    + " topology";
        }
        return "It may hold the only copy of that swarm. To keep the swarm, manage it with `skep adopt`, or with"
                + " `skep recover` if its state was lost. To reuse the host and set the swarm's data aside, run `"
                + SwarmDirectory.setAsideCommand(DataRoot.of(HostEngines.reader(context, host))) + "` on it";
    }

    /** A manager that is locked, broken or still starting does not report that it is one. */
    private static boolean isWorker(Membership membership) {
        return membership.isActive() && !membership.isManager();
    }
}
