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
 * Ports that somebody from outside may reach.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param from a range of addresses, {@code 198.51.100.0/24}
 */
record OpenPorts(String protocol, int first, int last, String from) {

    static final Pattern PORTS = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp))?");

    /** Reads {@code 443}, {@code 53/udp} or {@code 8000-8010}. */
    static OpenPorts toEverybody(String written) {
        Matcher port = PORTS.matcher(written);
        if (!port.matches()) {
            throw new IllegalArgumentException("not a port: " + written);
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

    /** Reads what {@link #text} wrote. */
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
