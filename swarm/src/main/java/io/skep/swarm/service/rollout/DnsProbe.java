package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.service.spec.TaskSnapshot;
import java.time.Duration;
import java.util.Optional;

/**
 * Checks that a service's name resolves on its overlay networks. The query is sent from the network namespace of one of
 * its tasks, as the application would send it. A failure does not fail the rollout. It produces a warning that suggests
 * a workaround.
 */
final class DnsProbe {

    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private DnsProbe() {}

    /** Queries the service name, retrying until the timeout, and reports the result. */
    static void check(ApplyContext world, String name, RolloutSnapshot reading) throws InterruptedException {
        for (TaskSnapshot task : reading.running()) {
            Optional<Address> host = ConnectivityCheck.hostOf(world, task.nodeId());
            if (host.isPresent() && task.process() > 0) {
                world.say(asked(world, name, task.process(), host.get()));
                return;
            }
        }
    }

    private static String asked(ApplyContext world, String name, long process, Address host) throws InterruptedException {
        String place = ObjectNames.shown(host);
        Backoff backoff = world.backoff(LIMIT, PAUSE);
        try {
            while (true) {
                CommandResult output = world.look(host).look(DnsQuery.to(process, name));
                Optional<DnsQuery.Reply> reply = DnsQuery.reply(output.out());
                if (reply.isPresent() && reply.get().answers() > 0) {
                    return "the name " + name + " resolves in its task on " + place;
                }
                if (!backoff.awaitNext()) {
                    return "warning: service " + name + " is running, but its name does not resolve in its task on " + place + ": " + why(output, reply) + ". As a workaround, publish a port with mode = \"host\" and use the host's address";
                }
            }
        } catch (RemoteException silent) {
            return "warning: could not check DNS resolution of " + name + " on " + place + ": " + ErrorText.of(silent);
        }
    }

    private static String why(CommandResult output, Optional<DnsQuery.Reply> reply) {
        if (reply.isPresent()) {
            return reply.get().code() == 2
                    ? "the engine's DNS server failed"
                    : "the engine has no DNS record for it on the task's networks; the hosts must reach each other on port 7946, TCP and UDP";
        }
        String said = output.err().lines().findFirst().orElse("").strip();
        return "the engine's DNS server at 127.0.0.11 does not respond" + (said.isEmpty() ? "" : " (" + said + ")") + "; the kernel may not support NAT in network namespaces (iptable_nat)";
    }
}
