package io.skep.drivers.google;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port or port range and its protocol, parsed from text such as {@code 80}, {@code 443/tcp} or {@code 8000-8010/udp}.
 */
record FirewallPorts(String protocol, String range) {

    static final Pattern FORM = Pattern.compile("(\\d{1,5}(?:-\\d{1,5})?)(?:/(tcp|udp|sctp))?");

    static FirewallPorts of(String written) {
        Matcher form = FORM.matcher(written);
        if (!form.matches()) {
            throw new IllegalArgumentException("\"" + written + "\" is not a valid port or port range");
        }
        return new FirewallPorts(form.group(2) == null ? "tcp" : form.group(2), form.group(1));
    }
}
