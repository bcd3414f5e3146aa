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
 * @param from a CIDR range such as {@code 198.51.100.0/24}, or an empty string for the members of the security group
 */
record OpenPorts(String protocol, int first, int last, String from) {

    static final Pattern PORTS = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp))?");

    /**
     * Parses a value such as {@code 443}, {@code 53/udp} or {@code 8000-8010} as ports that are open to all IPv4
     * addresses.
     */
    static OpenPorts toEverybody(String written) {
        Matcher port = PORTS.matcher(written);
        if (!port.matches()) {
            throw new IllegalArgumentException("invalid port: " + written);
        }
        int first = Integer.parseInt(port.group(1));
        return new OpenPorts(
                Optional.ofNullable(port.group(3)).orElse("tcp"),
                first,
                Optional.ofNullable(port.group(2)).map(Integer::valueOf).orElse(first),
                "0.0.0.0/0");
    }

    boolean ofVersion6() {
        return from.contains(":");
    }

    /** Parses the output of {@link #text}. */
    static Set<OpenPorts> read(String text) {
        return Arrays.stream(text.split(" "))
                .filter(word -> !word.isEmpty())
                .map(word -> word.split(",", 4))
                .map(part -> new OpenPorts(part[0], Integer.parseInt(part[1]), Integer.parseInt(part[2]), part[3]))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    static String text(Collection<OpenPorts> openings) {
        return openings.stream()
                .map(each -> each.protocol + "," + each.first + "," + each.last + "," + each.from)
                .collect(Collectors.joining(" "));
    }
}
