package io.skep.drivers.support;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of ports for one protocol.
 *
 * @param spelling the range as it was written, such as {@code 443} or {@code 80-80}. Some drivers derive a firewall's
 *     name from it.
 */
public record CloudPorts(String protocol, int first, int last, String spelling) {
    private static final Pattern SYNTAX = Pattern.compile("((\\d{1,5})(?:-(\\d{1,5}))?)(?:/(tcp|udp|sctp))?");

    public static CloudPorts of(String protocol, int first, int last) {
        return new CloudPorts(protocol, first, last, first == last ? Integer.toString(first) : first + "-" + last);
    }

    public static CloudPorts of(String protocol, int port) {
        return of(protocol, port, port);
    }

    /** Parses a value such as {@code 443}, {@code 53/udp} or {@code 30000-30100/tcp}. Not every cloud accepts every result. */
    public static Optional<CloudPorts> parse(String text) {
        Matcher parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(parts.group(2));
        int last = parts.group(3) == null ? first : Integer.parseInt(parts.group(3));
        return Optional.of(new CloudPorts(parts.group(4) == null ? "tcp" : parts.group(4), first, last, parts.group(1)))
                .filter(_ -> first <= last && last <= 65535);
    }

    /** Returns a range that equals every other canonical range of the same ports. */
    public CloudPorts canonical() {
        return of(protocol, first, last);
    }
}
