package io.skep.drivers.aws;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Ports of one protocol.
 *
 * @param protocol as Amazon names it: {@code tcp}, {@code udp}, or the number of a protocol that has no ports
 * @param first port, or -1 where there are none
 * @param last port, or -1
 */
record IngressPorts(String protocol, int first, int last) {

    private static final Pattern FORM = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp))?");

    /** One port. */
    static IngressPorts of(String protocol, int port) {
        return new IngressPorts(protocol, port, port);
    }

    /** Reads {@code 443}, {@code 53/udp}, {@code 30000-30100/tcp}; empty where it is none of these. */
    static Optional<IngressPorts> parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(form.group(1));
        int last = form.group(2) == null ? first : Integer.parseInt(form.group(2));
        String protocol = form.group(3) == null ? "tcp" : form.group(3);
        return first < 1 || last > 65535 || last < first
                ? Optional.empty()
                : Optional.of(new IngressPorts(protocol, first, last));
    }
}
