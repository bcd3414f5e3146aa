package io.skep.provision.engine.daemon;

import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.ListenAddress;
import java.util.Optional;

/**
 * Where the engine's socket unit listens besides its own socket, as a drop-in file that is skep's alone. systemd holds the port: the unit's flag
 * {@code -H fd://} stays as it is packaged, and whoever asks while the engine restarts waits instead of being refused. See systemd.socket(5).
 */
public final class SocketDropIn {

    private static final String LISTEN = "ListenStream=";

    private SocketDropIn() {}

    /** The file for a spec whose values are all known; empty where none is needed. */
    static String of(Entries spec) {
        return EngineSpec.listen(spec).map(SocketDropIn::of).orElse("");
    }

    /** An address that the host does not have yet when it starts must not keep its engine from starting. */
    static String of(ListenAddress address) {
        return "# Written by skep; changes made here are lost.\n[Socket]\n" + LISTEN + address.text()
                + "\nFreeBind=true\n";
    }

    /** The address a file names. */
    public static Optional<ListenAddress> seen(String file) {
        return file.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(LISTEN))
                .map(line -> line.substring(LISTEN.length()))
                .findFirst()
                .flatMap(ListenAddress::of);
    }
}
