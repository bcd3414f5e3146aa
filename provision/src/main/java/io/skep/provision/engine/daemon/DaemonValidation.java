package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Has a host's dockerd parse a candidate {@code daemon.json}, without writing the file or touching the running engine. */
public final class DaemonValidation {

    /**
     * dockerd before 23.0 has no {@code --validate}. It does load and validate its configuration first, and sets up logging next. So it gets a log
     * level that cannot exist: it always exits there, and complains about the level only if all else was accepted.
     */
    private static final String NO_SUCH_LEVEL = "skep-validation";

    /** Reads two lines: the candidate, then the candidate with the impossible log level. Standard input keeps secrets out of argument lists. */
    public static final Command COMMAND = Command.reading("sh", "-c", """
            IFS= read -r candidate && IFS= read -r aborting || exit 2
            if dockerd --help | grep -q -- '--validate'; then
              printf '%s' "$candidate" | timeout 30 dockerd --validate --config-file /dev/stdin 2>&1
            else
              printf '%s' "$aborting" | timeout 30 dockerd --config-file /dev/stdin 2>&1
            fi
            """);

    private static final Set<String> LEVELS =
            Set.of("", "trace", "debug", "info", "warn", "warning", "error", "fatal", "panic");

    private DaemonValidation() {}

    /** dockerd's reason for rejecting the file; empty if it accepts it. */
    public static Optional<String> rejection(ReadOnlyConnection host, ObjectNode daemon) throws RemoteException, InterruptedException {
        String level = daemon.path("log-level").asString("");
        if (!LEVELS.contains(level.toLowerCase(Locale.ROOT))) {
            return Optional.of("invalid logging level: " + level);
        }
        String input = daemon + "\n" + daemon.deepCopy().put("log-level", NO_SUCH_LEVEL) + "\n";
        CommandResult output = host.look(COMMAND.fed(input.getBytes(StandardCharsets.UTF_8)));
        if (output.ok() || output.out().contains(NO_SUCH_LEVEL)) {
            return Optional.empty();
        }
        if (output.exit() != 1) {
            throw new RemoteException(
                    "dockerd did not validate the settings: " + (output.out() + output.err()).strip(), false);
        }
        return Optional.of(
                output.out().strip().replace("unable to configure the Docker daemon with file /dev/stdin: ", ""));
    }
}
