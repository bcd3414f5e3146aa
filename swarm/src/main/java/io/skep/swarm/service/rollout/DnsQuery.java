package io.skep.swarm.service.rollout;

import io.skep.plans.remote.Command;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Sends a DNS query for an IPv4 address (RFC 1035, section 4.1) to the server that the engine embeds in each
 * container's network namespace. The query is built by hand, because the host's resolver would use the host's name
 * servers.
 */
final class DnsQuery {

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

    private DnsQuery() {}

    /**
     * Returns a command that sends the query from the network namespace of a process. It prints the reply in
     * hexadecimal, or nothing if there is no reply.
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
