package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.service.spec.TaskSnapshot;
import java.time.Duration;
import java.util.Optional;

/**
 * Checks that a service's name resolves on its overlay networks. The query is sent from the network namespace of one of
 * its tasks, as the application would send it. A failure does not fail the rollout. It produces a warning that suggests
 * a workaround.
 */
final class DnsProbe {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private DnsProbe() {}

    /** Queries the service name, retrying until the timeout, and reports the result. */
    static void check(ApplyContext context, String name, RolloutSnapshot snapshot) throws InterruptedException {
        for (TaskSnapshot task : snapshot.runningTasks()) {
            Optional<Address> host = ConnectivityCheck.hostOf(context, task.nodeId());
            if (host.isPresent() && task.pid() > 0) {
                context.progress(probe(context, name, task.pid(), host.get()));
                return;
            }
        }
    }

    private static String probe(ApplyContext context, String name, long pid, Address host) throws InterruptedException {
        String hostName = host.label();
        Backoff backoff = context.backoff(TIMEOUT, POLL_INTERVAL);
        try {
            while (true) {
                CommandResult output = context.connectReadOnly(host).query(DnsQuery.command(pid, name));
                if (ConnectivityCheck.lacksBash(output)) {
                    return "note: the name " + name + " was not looked up in its task, because " + hostName
                            + " has no Bash";
                }
                Optional<DnsQuery.DnsReply> reply = DnsQuery.parseReply(output.stdout());
                if (reply.isPresent() && reply.get().answerCount() > 0) {
                    return "the name " + name + " resolves in its task on " + hostName;
                }
                if (!backoff.awaitNext()) {
                    return "warning: service " + name + " is running, but its name does not resolve in its task on "
                            + hostName + ": " + describeFailure(output, reply)
                            + ". As a workaround, publish a port with mode = \"host\" and use the host's address";
                }
            }
        } catch (RemoteException e) {
            return "warning: could not check DNS resolution of " + name + " on " + hostName + ": " + ErrorText.of(e);
        }
    }

    private static String describeFailure(CommandResult output, Optional<DnsQuery.DnsReply> reply) {
        if (reply.isPresent()) {
            return reply.get().code() == 2
                    ? "the engine's DNS server failed"
                    : "the engine has no DNS record for it on the task's networks; the hosts must reach each other on port 7946, TCP and UDP";
        }
        String errorLine = output.stderr().lines().findFirst().orElse("").strip();
        return "the engine's DNS server at 127.0.0.11 does not respond"
                + (errorLine.isEmpty() ? "" : " (" + errorLine + ")")
                + "; the kernel may not support NAT in network namespaces (iptable_nat)";
    }
}
