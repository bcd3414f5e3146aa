package io.skep.provision.engine.spec;

import io.skep.provision.tls.SubjectAltNames;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where an engine listens for clients with certificates.
 *
 * @param address an IP address in the shape Java prints
 * @param port 2376 where none is written
 */
public record ListenAddress(String address, int port) {

    static final int USUAL_PORT = 2376;

    private static final Pattern FORM =
            Pattern.compile("(?:\\[(?<six>[^\\]]+)]|(?<plain>[^\\[\\]]+?))(?::(?<port>\\d{1,5}))?");
    private static final int LAST_PORT = 65_535;

    /** Reads {@code 10.0.0.5}, {@code 10.0.0.5:2376}, {@code ::1} or {@code [::1]:2376}; empty for anything else. */
    public static Optional<ListenAddress> of(String text) {
        if (SubjectAltNames.isAddress(text)) {
            return Optional.of(new ListenAddress(plain(text), USUAL_PORT));
        }
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String address = matcher.group("six") == null ? matcher.group("plain") : matcher.group("six");
        int port = matcher.group("port") == null ? USUAL_PORT : Integer.parseInt(matcher.group("port"));
        return SubjectAltNames.isAddress(address) && port > 0 && port <= LAST_PORT
                ? Optional.of(new ListenAddress(plain(address), port))
                : Optional.empty();
    }

    /** Whether it means every address of the host. */
    public boolean everywhere() {
        return InetAddress.ofLiteral(address).isAnyLocalAddress();
    }

    /** As systemd and Docker write it. */
    public String text() {
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }

    private static String plain(String address) {
        return InetAddress.ofLiteral(address).getHostAddress();
    }
}
