package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Detects an engine that runs without its network agent, the part of Docker Engine that runs the overlay networks.
 *
 * <p>When a manager is unlocked, its engine stops the agent and starts a new one. If the old agent stops too late, the
 * engine starts no new one. The node is then ready, but its tasks on overlay networks never start. Only a restart of
 * the engine fixes this.
 */
public final class NetworkAgent {

    public static final Command LIST_SOCKETS = Command.readOnly("cat", "/proc/net/udp", "/proc/net/udp6");

    @RequiresEffect(Effect.RestartsEngine.class)
    public static final Command RESTART_ENGINE =
            Command.mutating("systemctl", "restart", "docker").withTimeout(Duration.ofMinutes(5));

    /** Matches a line of {@code /proc/net/udp} for the agent's gossip port, 7946, which is 1F0A in hexadecimal. */
    private static final Pattern GOSSIP = Pattern.compile("(?m)^ *\\d+: \\p{XDigit}+:1F0A ");

    private static final int READS = 15;
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private NetworkAgent() {}

    /**
     * Returns whether the agent of a ready node still does not listen after about 30 seconds. Returns false if the
     * host's sockets cannot be listed, because nothing is known then.
     */
    public static boolean isMissing(ApplyContext context, Address node) throws RemoteException, InterruptedException {
        for (int read = 0; read < READS; read++) {
            String sockets =
                    context.connectReadOnly(node.host()).query(LIST_SOCKETS).stdout();
            if (sockets.isBlank() || GOSSIP.matcher(sockets).find()) {
                return false;
            }
            context.sleep(PAUSE);
        }
        return true;
    }

    /** Returns the error for a missing agent that skep does not restart. */
    @WithoutEffect("only advises the command")
    public static RemoteException missingError(Address node) {
        return new RemoteException(
                        node.label() + ": the engine did not start its overlay networking, so nothing listens on port"
                                + " 7946. Docker Engine can fail in this way when a manager is unlocked",
                        /* retryable= */ false)
                .advising(new NextStep.RunOnHost(node.label(), RESTART_ENGINE.line()));
    }
}
