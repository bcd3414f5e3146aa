package io.skep.drivers.openstack;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A range of ports that a source may connect to.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param source a CIDR range such as {@code 198.51.100.0/24}, or an empty string for the members of the security group
 */
record OpenPorts(String protocol, int first, int last, String source) {

    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp))?");

    /**
     * Parses a value such as {@code 443}, {@code 53/udp} or {@code 8000-8010} as ports that are open to all IPv4
     * addresses.
     */
    static OpenPorts parsePublic(String portSpec) {
        Matcher matcher = SYNTAX.matcher(portSpec);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("invalid port: " + portSpec);
        }
        int first = Integer.parseInt(matcher.group(1));
        return new OpenPorts(
                Optional.ofNullable(matcher.group(3)).orElse("tcp"),
                first,
                Optional.ofNullable(matcher.group(2)).map(Integer::valueOf).orElse(first),
                "0.0.0.0/0");
    }

    static boolean isValid(String portSpec) {
        if (!SYNTAX.matcher(portSpec).matches()) {
            return false;
        }
        OpenPorts ports = parsePublic(portSpec);
        return ports.first > 0 && ports.first <= ports.last && ports.last <= 65535;
    }

    boolean isIpv6() {
        return source.contains(":");
    }

    /** Parses the output of {@link #encode}. */
    static Set<OpenPorts> decode(String text) {
        return Arrays.stream(text.split(" "))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> entry.split(",", 4))
                .map(fields ->
                        new OpenPorts(fields[0], Integer.parseInt(fields[1]), Integer.parseInt(fields[2]), fields[3]))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    static String encode(Collection<OpenPorts> ports) {
        return ports.stream()
                .map(range -> range.protocol + "," + range.first + "," + range.last + "," + range.source)
                .collect(Collectors.joining(" "));
    }
}
