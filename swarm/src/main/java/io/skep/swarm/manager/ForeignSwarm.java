package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import java.util.List;

/** Advises on a host that is in another swarm than this state's. No advice erases that swarm. */
public final class ForeignSwarm {

    private ForeignSwarm() {}

    /** Returns the steps after which the host is free to join this state's swarm. */
    public static List<NextStep> nextSteps(ReadContext context, Address host, Membership membership)
            throws RemoteException, InterruptedException {
        if (isWorker(membership)) {
            return List.of(
                    NextStep.manual("If " + host.label()
                            + " must stay a worker of that swarm, remove it from the topology instead."),
                    new NextStep.RunOnHost(host.label(), "docker swarm leave"));
        }
        return List.of(
                NextStep.manual(
                        host.label()
                                + " may hold the only copy of that swarm. To keep the swarm, manage it with `skep adopt`,"
                                + " or with `skep recover` if its state was lost. Continue only to stop it there and set its data aside."),
                SwarmDirectory.setAside(host, DataRoot.of(HostEngines.reader(context, host))));
    }

    /** A manager that is locked, broken or still starting does not report that it is one. */
    private static boolean isWorker(Membership membership) {
        return membership.isActive() && !membership.isManager();
    }
}
