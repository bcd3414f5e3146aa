package io.skep.provision.engine.daemon.check;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.TlsFiles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates a candidate {@code daemon.json} with the host's dockerd, without writing the file or affecting the running
 * engine.
 */
public final class DaemonValidation {

    /**
     * An invalid log level that emulates {@code --validate}, which dockerd lacks before 23.0. dockerd loads and
     * validates its configuration before it sets up logging. With this level it always exits at that point, and it
     * complains about the level only if it accepted everything else.
     */
    private static final String INVALID_LOG_LEVEL = "skep-validation";

    /**
     * Reads two lines from standard input: the candidate, then the candidate with the invalid log level. Standard input
     * keeps secrets out of argument lists.
     */
    public static final Command COMMAND =
            Command.readOnly("sh", "-c", EngineFiles.FIND_STATIC_BINARIES + TimeLimits.scaleScript("""
            IFS= read -r candidate && IFS= read -r aborting || exit 2
            if dockerd --help | grep -q -- '--validate'; then
              printf '%s' "$candidate" | timeout 30 dockerd --validate --config-file /dev/stdin 2>&1
            else
              printf '%s' "$aborting" | timeout 30 dockerd --config-file /dev/stdin 2>&1
            fi
            """));

    private static final Set<String> LOG_LEVELS =
            Set.of("", "trace", "debug", "info", "warn", "warning", "error", "fatal", "panic");

    private DaemonValidation() {}

    /** Returns dockerd's reason for rejecting the file, or empty if the file is valid. */
    public static Optional<String> findRejection(ReadOnlyConnection host, ObjectNode daemon)
            throws RemoteException, InterruptedException {
        String level = daemon.path("log-level").asString("");
        if (!LOG_LEVELS.contains(level.toLowerCase(Locale.ROOT))) {
            return Optional.of("invalid logging level: " + level);
        }
        ObjectNode candidate = daemon.deepCopy();
        if (candidate.path("tlscert").asString("").equals(TlsFiles.CERTIFICATE)) {
            // Older engines load these files while they validate, and skep writes them only when it applies the plan.
            candidate.remove(List.of("tls", "tlsverify", "tlscacert", "tlscert", "tlskey"));
        }
        String input = candidate + "\n" + candidate.deepCopy().put("log-level", INVALID_LOG_LEVEL) + "\n";
        CommandResult output = host.query(COMMAND.withInput(input.getBytes(StandardCharsets.UTF_8)));
        if (output.isSuccess() || output.stdout().contains(INVALID_LOG_LEVEL)) {
            return Optional.empty();
        }
        if (output.exitCode() != 1) {
            throw new RemoteException(
                    "dockerd could not validate the settings: " + (output.stdout() + output.stderr()).strip(), false);
        }
        return Optional.of(
                output.stdout().strip().replace("unable to configure the Docker daemon with file /dev/stdin: ", ""));
    }
}
