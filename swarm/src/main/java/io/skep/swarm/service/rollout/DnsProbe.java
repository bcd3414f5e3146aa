package io.skep.swarm.service.rollout;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;
import static io.skep.plans.warning.ProgressWarnings.NETWORK_PROBLEM;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.NodeOutputs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a service's name resolves on its overlay networks. The query is sent from the network namespace of one of
 * its tasks, as the application would send it. A failure does not fail the rollout. It produces a warning that suggests
 * a workaround.
 */
final class DnsProbe {

    private static final String SERVER = "/dev/udp/127.0.0.11/53";
    /** The query header: ID 4711, recursion desired, one question. */
    private static final String HEADER = "\\x12\\x67\\x01\\x00\\x00\\x01\\x00\\x00\\x00\\x00\\x00\\x00";
    /** The end of the question: the root label, type A and class IN. */
    private static final String QUESTION_END = "\\x00\\x00\\x01\\x00\\x01";

    private static final int HEADER_LENGTH = 12;

    /**
     * The server's reply.
     *
     * @param code the response code: 0 for success, 2 for a server failure, 3 for an unknown name
     * @param answerCount the number of addresses returned
     */
    record DnsReply(int code, int answerCount) {}

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private DnsProbe() {}

    /** Queries the service name, retrying until the timeout, and reports the result. */
    static void check(ApplyContext context, String name, RolloutSnapshot snapshot) throws InterruptedException {
        for (SwarmTask task : snapshot.runningTasks()) {
            Optional<Address> host =
                    NodeOutputs.answeringNodeWithId(context, task.nodeId()).map(Address::host);
            if (host.isPresent() && task.pid() > 0) {
                probe(context, name, task.pid(), host.get());
                return;
            }
        }
    }

    private static void probe(ApplyContext context, String name, long pid, Address host) throws InterruptedException {
        String hostName = host.label();
        Backoff backoff = context.backoff(TIMEOUT, POLL_INTERVAL);
        try {
            while (true) {
                CommandResult output = context.connectReadOnly(host).query(command(pid, name));
                if (ConnectivityCheck.lacksBash(output)) {
                    context.note("the name " + name + " was not looked up in its task, because " + hostName
                            + " has no Bash");
                    return;
                }
                Optional<DnsReply> reply = parseReply(output.stdout());
                if (reply.isPresent() && reply.get().answerCount() > 0) {
                    context.progress("the name " + name + " resolves in its task on " + hostName);
                    return;
                }
                if (!backoff.awaitNext()) {
                    context.warnNow(
                            NETWORK_PROBLEM,
                            "service " + name + " is running, but its name does not resolve in its task on "
                                    + hostName + ": " + describeFailure(name, output, reply)
                                    + ". As a workaround, publish a port with mode = \"host\" and use the host's address");
                    return;
                }
            }
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED,
                    "could not check DNS resolution of " + name + " on " + hostName + ": " + FailureMessage.of(e));
        }
    }

    private static String describeFailure(String name, CommandResult output, Optional<DnsReply> reply) {
        if (reply.isPresent()) {
            return reply.get().code() == 2
                    ? "the engine's DNS server failed"
                    : "the engine has no DNS record for it on the task's networks; `docker service update --force "
                            + name
                            + "` on a manager renews it, and several hosts must reach each other on port 7946, TCP and UDP";
        }
        String errorLine = output.stderr().lines().findFirst().orElse("").strip();
        return "the engine's DNS server at 127.0.0.11 does not respond"
                + (errorLine.isEmpty() ? "" : " (" + errorLine + ")")
                + "; the kernel may not support NAT in network namespaces (iptable_nat)";
    }

    /**
     * Returns a command that sends a query for an IPv4 address (RFC 1035, section 4.1) to the engine's server in the network
     * namespace of a process. It prints the reply in hexadecimal, or nothing if there is none. The query is built by hand,
     * because the host's resolver would use the host's name servers.
     */
    static Command command(long pid, String name) {
        // dd sends the query as one datagram. The shell would send one per line, and a length byte may equal a line
        // feed.
        String script = "exec 3<>" + SERVER + " && printf '" + HEADER + encodeLabels(name) + QUESTION_END
                + "' | dd bs=512 iflag=fullblock status=none >&3 && dd bs=512 count=1 status=none <&3 | od -An -v -tx1";
        return Command.readOnly("timeout", "3", "nsenter", "--net=/proc/" + pid + "/ns/net", "bash", "-c", script);
    }

    /** Parses the command's output, or returns empty if it is too short to be a reply. */
    static Optional<DnsReply> parseReply(String output) {
        List<String> bytes = output.strip()
                .lines()
                .flatMap(line -> List.of(line.strip().split("\\s+")).stream())
                .toList();
        if (bytes.size() < HEADER_LENGTH) {
            return Optional.empty();
        }
        return Optional.of(
                new DnsReply(parseHex(bytes.get(3)) & 15, parseHex(bytes.get(6)) * 256 + parseHex(bytes.get(7))));
    }

    private static String encodeLabels(String name) {
        StringBuilder labels = new StringBuilder();
        for (String label : List.of(name.split("\\."))) {
            byte[] bytes = label.getBytes(StandardCharsets.UTF_8);
            labels.append("\\x%02x".formatted(bytes.length)).append(label);
        }
        return labels.toString();
    }

    private static int parseHex(String hexadecimal) {
        return Integer.parseInt(hexadecimal, 16);
    }
}
