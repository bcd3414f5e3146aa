package io.skep.drivers.aws;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of ports for one protocol.
 *
 * @param protocol the EC2 protocol name: {@code tcp}, {@code udp}, or the number of a protocol without ports
 * @param first the first port, or -1 if the protocol has no ports
 * @param last the last port, or -1 if the protocol has no ports
 */
record IngressPorts(String protocol, int first, int last) {

    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp))?");

    /** Returns the range that contains a single port. */
    static IngressPorts of(String protocol, int port) {
        return new IngressPorts(protocol, port, port);
    }

    /**
     * Parses a value such as {@code 443}, {@code 53/udp} or {@code 30000-30100/tcp}. Returns empty if it is invalid.
     */
    static Optional<IngressPorts> parse(String text) {
        Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(matcher.group(1));
        int last = matcher.group(2) == null ? first : Integer.parseInt(matcher.group(2));
        String protocol = matcher.group(3) == null ? "tcp" : matcher.group(3);
        return first < 1 || last > 65535 || last < first
                ? Optional.empty()
                : Optional.of(new IngressPorts(protocol, first, last));
    }
}
