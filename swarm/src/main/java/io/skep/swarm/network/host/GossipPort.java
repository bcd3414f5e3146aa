package io.skep.swarm.network.host;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import java.time.Duration;

/**
 * Port 7946 of an engine that is in no swarm. If its peers leave at the same moment, Engine 26 fails to say goodbye, and keeps the port
 * until it restarts (28.5 does not). It can then enter a swarm and is listed as ready, but its tasks reach no other node's.
 */
public final class GossipPort {

    /** Succeeds if the engine listens on the port. */
    public static final Command IS_HELD =
            Command.readOnly("sh", "-c", "ss -Hltnp 'sport = :7946' 2> /dev/null | grep -q dockerd");

    /** An engine that has just left may still be closing the port. */
    private static final Duration CLOSING_TIME = Duration.ofSeconds(10);

    private GossipPort() {}

    /** Fails if the engine still has the port of its last swarm. No plan has named the restart that frees it. */
    @WithoutEffect("only advises the command")
    public static void requireFree(ApplyContext context, Address host) throws RemoteException, InterruptedException {
        Backoff backoff = context.backoff(CLOSING_TIME, Duration.ofSeconds(1));
        while (context.connectReadOnly(host).query(IS_HELD).isSuccess()) {
            if (!backoff.awaitNext()) {
                throw new RemoteException(
                                host.label()
                                        + ": the engine has left its last swarm, but still holds that swarm's port 7946."
                                        + " Overlay networks would not work until it restarts, which also stops its containers",
                                /* retryable= */ false)
                        .advising(
                                new NextStep.RunOnHost(host.label(), "sudo systemctl restart docker"),
                                NextStep.skep("apply"));
            }
        }
    }
}
