package io.skep.provision.engine.daemon.check;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Scripts;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What an engine's first installation meets on a server.
 *
 * @param packages the installed packages that it removes
 * @param containers the containers of an earlier engine that the new one starts
 */
public record Leftovers(List<String> packages, List<String> containers) {

    private static final String SCRIPT = Scripts.load(Leftovers.class, "leftovers.sh");

    /** The start of each {@link #command}. */
    public static final String COMMAND_PREFIX =
            Command.readOnly("sh", "-c", SCRIPT).line();

    /** Returns the command that finds them. {@code dataRoot} is empty if the host's own setting applies. */
    public static Command command(String dataRoot, List<String> conflicts) {
        return Command.readOnly(Stream.concat(Stream.of("sh", "-c", SCRIPT, "sh", dataRoot), conflicts.stream())
                .toArray(String[]::new));
    }

    public static Leftovers parse(CommandResult result) {
        Map<String, List<String>> answers = Scripts.answers(result.stdout().lines());
        return new Leftovers(
                answers.getOrDefault("package", List.of()),
                answers.getOrDefault("container", List.of()).stream().sorted().toList());
    }
}
