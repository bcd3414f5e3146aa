package io.skep.cli;

import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.DockerMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Routes arguments to the Docker Machine commands: those after {@code skep machine}, or all of them if skep was started
 * as {@code docker-machine}.
 */
final class MachineEntryPoint {

    private static final String COMMAND = "machine";
    private static final Pattern CHDIR = Pattern.compile("--?chdir=(.+)");
    private static final int INTERRUPTED_EXIT_CODE = 130;

    private MachineEntryPoint() {}

    /**
     * Runs {@code [-chdir=DIR] machine ...} and returns its exit code. Does nothing and returns empty for any other
     * command.
     */
    static OptionalInt run(List<String> rawArgs, CommandContext context) {
        Matcher chdir = CHDIR.matcher(rawArgs.isEmpty() ? "" : rawArgs.getFirst());
        boolean hasChdir = chdir.matches();
        List<String> args = rawArgs.subList(hasChdir ? 1 : 0, rawArgs.size());
        if (args.isEmpty() || !args.getFirst().equals(COMMAND)) {
            return OptionalInt.empty();
        }
        String program = programName() + (hasChdir ? " " + rawArgs.getFirst() : "") + " " + COMMAND;
        Path directory = Path.of(hasChdir ? chdir.group(1) : "");
        return OptionalInt.of(run(
                new DockerMachine(program, context, Optional.of(directory), Main::run), args.subList(1, args.size())));
    }

    /** Runs the arguments as {@code docker-machine} would, and returns the exit code. */
    static int runDockerMachine(List<String> args, CommandContext context) {
        return run(new DockerMachine(programName(), context, Optional.empty(), Main::run), args);
    }

    private static String programName() {
        return System.getProperty("skep.typed", "skep");
    }

    private static int run(DockerMachine machine, List<String> args) {
        try {
            return machine.run(args);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return INTERRUPTED_EXIT_CODE;
        }
    }
}
