package io.skep.drivers.google;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ports of one protocol as people write them: {@code 80}, {@code 443/tcp}, {@code 8000-8010/udp}. */
record FirewallPorts(String protocol, String range) {

    static final Pattern FORM = Pattern.compile("(\\d{1,5}(?:-\\d{1,5})?)(?:/(tcp|udp|sctp))?");

    static FirewallPorts of(String written) {
        Matcher form = FORM.matcher(written);
        if (!form.matches()) {
            throw new IllegalArgumentException("\"" + written + "\" is not a port");
        }
        return new FirewallPorts(form.group(2) == null ? "tcp" : form.group(2), form.group(1));
    }
}
