package io.skep.drivers.google;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port or port range and its protocol, parsed from text such as {@code 80}, {@code 443/tcp} or {@code 8000-8010/udp}.
 */
record FirewallPorts(String protocol, String range) {

    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,5}(?:-\\d{1,5})?)(?:/(tcp|udp|sctp))?");

    static boolean isValid(String text) {
        if (!SYNTAX.matcher(text).matches()) {
            return false;
        }
        String[] bounds = parse(text).range().split("-", -1);
        int last = Integer.parseInt(bounds[bounds.length - 1]);
        return Integer.parseInt(bounds[0]) <= last && last <= 65_535;
    }

    static FirewallPorts parse(String text) {
        Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is not a valid port or port range");
        }
        return new FirewallPorts(matcher.group(2) == null ? "tcp" : matcher.group(2), matcher.group(1));
    }
}
