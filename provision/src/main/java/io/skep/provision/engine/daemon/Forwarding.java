package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Keeps IP forwarding on when the system's settings are reloaded, as some package upgrades do. The engine turns it on
 * only when it starts, and some images have a file that turns it off.
 *
 * <p>The setting is in {@code /run/sysctl.d}, and the engine's unit writes it after each start. It must not be there at
 * boot: an engine that finds forwarding on does not set the policy of the FORWARD chain to DROP, so the host would
 * route for its neighbors.
 */
public final class Forwarding {

    /** Defines the shell function {@code say_forwarding_threats}, whose output {@link #threat} reads. */
    public static final String FUNCTIONS = Scripts.load(Forwarding.class, "forwarding.sh");

    public static final String REMEDY =
            "Remove that line from the file. The engine turns forwarding on when it starts.";

    static final String DROP_IN = "/etc/systemd/system/docker.service.d/skep-forwarding.conf";
    private static final String SCRIPT = "/etc/docker/skep-forwarding.sh";

    private static final String INSTALL_SCRIPT = """
            install_hook() {
              umask 022
              mkdir -p /etc/docker "$(dirname %2$s)" || return
              cat > %1$s <<'END' || return
            %3$skeep_forwarding
            END
              [ ! -s %2$s ] || return 0
              printf '[Service]\\nExecStartPost=-/bin/sh %1$s\\n' > %2$s && systemctl daemon-reload
            }
            %3$s
            if [ -d /run/systemd/system ] && [ ! -e %4$s ]; then install_hook || echo =failed hook; fi
            keep_forwarding || echo =failed file
            say_forwarding_threats
            """.formatted(SCRIPT, DROP_IN, FUNCTIONS, Rootless.MARKER_FILE);

    /** Writes the setting if the engine needs it, and makes systemd do so after each start of the engine. */
    public static final Command KEEP =
            Command.mutating("sh", "-s", "keep-forwarding").withInput(INSTALL_SCRIPT.getBytes(StandardCharsets.UTF_8));

    /** Also finishes a change of the engine's files, which saves a round trip. */
    public static final Command KEEP_AND_DELETE_BACKUP = KEEP.then(EngineFiles.DELETE_BACKUP);

    /** Removes what {@link #KEEP} wrote, and leaves the kernel's parameters as they are. */
    public static final Command REMOVE_AND_DELETE_BACKUP = Command.mutating(
                    "sh",
                    "-c",
                    "rm -f /run/sysctl.d/zz-docker-skep.conf %1$s && { [ ! -e %2$s ] || { rm %2$s && systemctl daemon-reload; }; }"
                            .formatted(SCRIPT, DROP_IN))
            .and(EngineFiles.DELETE_BACKUP);

    private Forwarding() {}

    /** Runs {@link #KEEP}, and warns of a file that it cannot override. */
    public static void keep(EngineHost host) throws RemoteException, InterruptedException {
        report(host, host.connection().run(KEEP));
    }

    /** Like {@link #keep}, and marks the change of the engine's files as finished. */
    public static void keepAndFinishChange(EngineHost host) throws RemoteException, InterruptedException {
        report(host, host.connection().run(KEEP_AND_DELETE_BACKUP));
    }

    private static void report(EngineHost host, CommandResult result) throws RemoteException {
        String output = EngineFiles.requireSuccess(result).stdout();
        if (Scripts.answers(output.lines()).containsKey("failed")) {
            host.context()
                    .progress("warning: IP forwarding on " + host.name()
                            + " may not survive a reload of the system's settings: "
                            + result.stderr().strip());
        }
        threat(output)
                .ifPresent(
                        threat -> host.context().progress("warning: " + host.name() + ": " + threat + ". " + REMEDY));
    }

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
