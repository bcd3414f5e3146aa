package io.skep.provision.engine.spec;

import io.skep.provision.tls.SubjectAltNames;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address on which an engine accepts TLS clients.
 *
 * @param address an IP address, as {@link InetAddress#getHostAddress} formats it
 * @param port the port, 2376 by default
 */
public record ListenAddress(String address, int port) {

    static final int DEFAULT_PORT = 2376;

    private static final Pattern PATTERN =
            Pattern.compile("(?:\\[(?<six>[^\\]]+)]|(?<plain>[^\\[\\]]+?))(?::(?<port>\\d{1,5}))?");
    private static final int MAX_PORT = 65_535;

    /**
     * Parses {@code 10.0.0.5}, {@code 10.0.0.5:2376}, {@code ::1} or {@code [::1]:2376}. Returns empty for anything
     * else.
     */
    public static Optional<ListenAddress> parse(String text) {
        if (SubjectAltNames.isAddress(text)) {
            return Optional.of(new ListenAddress(normalize(text), DEFAULT_PORT));
        }
        Matcher matcher = PATTERN.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String address = matcher.group("six") == null ? matcher.group("plain") : matcher.group("six");
        int port = matcher.group("port") == null ? DEFAULT_PORT : Integer.parseInt(matcher.group("port"));
        return SubjectAltNames.isAddress(address) && port > 0 && port <= MAX_PORT
                ? Optional.of(new ListenAddress(normalize(address), port))
                : Optional.empty();
    }

    /** Returns whether this is the wildcard address, which stands for all addresses of the host. */
    public boolean isWildcard() {
        return InetAddress.ofLiteral(address).isAnyLocalAddress();
    }

    /** Returns the address and port in the notation of systemd and Docker. */
    public String hostAndPort() {
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }

    private static String normalize(String address) {
        return InetAddress.ofLiteral(address).getHostAddress();
    }
}
