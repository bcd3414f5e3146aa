package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Scripts;
import java.util.List;
import java.util.Optional;

/**
 * Keeps IP forwarding on when the system's settings are reloaded, as some package upgrades do. The engine turns it on
 * only when it starts, and some images have a file that turns it off.
 *
 * <p>The setting is in {@code /run/sysctl.d}, and {@link StartHooks} write it after each start. It must not be there at
 * boot: an engine that finds forwarding on does not set the policy of the FORWARD chain to DROP, so the host would
 * route for its neighbors.
 */
public final class Forwarding {

    /** Defines the shell function {@code say_forwarding_threats}, whose output {@link #threat} reads. */
    public static final String FUNCTIONS = Scripts.load(Forwarding.class, "forwarding.sh");

    public static final String REMEDY =
            "Remove that line from the file. The engine turns forwarding on when it starts.";

    private Forwarding() {}

    /** Returns a sentence without a final period if a script's output names files that would turn forwarding off. */
    public static Optional<String> threat(String output) {
        List<String> files = Scripts.answers(output.lines()).getOrDefault("turns_off", List.of()).stream()
                .distinct()
                .toList();
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of("a line in " + String.join(" and in ", files)
                        + " turns IP forwarding off when the system's settings are reloaded, as a package upgrade"
                        + " may do, and containers then lose their network");
    }
}
