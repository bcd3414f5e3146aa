package io.skep.provision.engine.daemon;

import io.skep.provision.engine.spec.ListenAddress;
import java.util.Optional;

/**
 * Renders and parses the drop-in that adds a TCP address to the engine's socket unit. skep owns the whole file. Because
 * systemd holds the port, the packaged {@code -H fd://} flag stays unchanged, and clients that connect during a restart
 * wait instead of being refused. See systemd.socket(5).
 */
public final class SocketDropIn {

    private static final String LISTEN = "ListenStream=";

    private SocketDropIn() {}

    /**
     * Returns the file's content for an address. {@code FreeBind} lets the engine start at boot before the host has
     * that address.
     */
    static String render(ListenAddress address) {
        return "# Written by skep; changes made here are lost.\n[Socket]\n" + LISTEN + address.hostAndPort()
                + "\nFreeBind=true\n";
    }

    /** Returns the listen address in a file, if any. */
    public static Optional<ListenAddress> parse(String file) {
        return file.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(LISTEN))
                .map(line -> line.substring(LISTEN.length()))
                .findFirst()
                .flatMap(ListenAddress::parse);
    }
}
