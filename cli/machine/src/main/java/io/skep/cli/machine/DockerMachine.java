package io.skep.cli.machine;

import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineUsageException;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.command.MachineCommands;
import io.skep.cli.machine.command.MachineCreateCommand;
import io.skep.cli.machine.host.SkepRunner;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineHelp;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Implements the {@code docker-machine} command line. Parses the global flags, runs the named command and returns the
 * exit code that Docker Machine would return.
 */
public final class DockerMachine {

    private static final int SUCCESS = 0;
    private static final List<String> HELP_FLAGS = List.of("-h", "--help", "-help");

    public static final List<MachineFlag> GLOBAL_FLAGS = List.of(
            MachineFlag.bool("debug", "Accepted for compatibility and ignored")
                    .withShortName("D")
                    .withEnvVar("MACHINE_DEBUG"),
            MachineFlag.text("storage-path", "", "Configures storage path")
                    .withShortName("s")
                    .withEnvVar("MACHINE_STORAGE_PATH"),
            MachineFlag.text("tls-ca-cert", "", "CA to verify remotes against").withEnvVar("MACHINE_TLS_CA_CERT"),
            MachineFlag.text("tls-ca-key", "", "Private key to generate certificates")
                    .withEnvVar("MACHINE_TLS_CA_KEY"),
            MachineFlag.text("tls-client-cert", "", "Client cert to use for TLS")
                    .withEnvVar("MACHINE_TLS_CLIENT_CERT"),
            MachineFlag.text("tls-client-key", "", "Private key used in client TLS auth")
                    .withEnvVar("MACHINE_TLS_CLIENT_KEY"),
            MachineFlag.text("github-api-token", "", "Accepted for compatibility and ignored")
                    .withEnvVar("MACHINE_GITHUB_API_TOKEN"),
            MachineFlag.bool(
                            "native-ssh",
                            "Accepted for compatibility and ignored; skep manages its own SSH connections")
                    .withEnvVar("MACHINE_NATIVE_SSH"),
            MachineFlag.text(
                            "bugsnag-api-token",
                            "",
                            "Accepted for compatibility and ignored; skep sends no crash reports")
                    .withEnvVar("MACHINE_BUGSNAG_API_TOKEN"),
            MachineFlag.bool("help", "Show help").withShortName("h"),
            MachineFlag.bool("version", "Print the version").withShortName("v"));

    private final String program;
    private final CommandContext context;
    private final Optional<Path> topologyDirectory;
    private final SkepRunner skep;

    /**
     * Creates the command line.
     *
     * @param program the name the program was invoked by
     * @param topologyDirectory the directory of a topology whose hosts are listed along with the machines in Docker Machine's
     *     store, if any
     */
    public DockerMachine(String program, CommandContext context, Optional<Path> topologyDirectory, SkepRunner skep) {
        this.program = program;
        this.context = context;
        this.topologyDirectory = topologyDirectory;
        this.skep = skep;
    }

    /** Prints the global flags and the list of commands. */
    public static void printHelp(String program, CommandContext context) {
        new MachineHelp(context.out(), program).printOverview(GLOBAL_FLAGS, MachineCommands.ALL);
    }

    /** Runs the command that the arguments name and returns the exit code. */
    public int run(List<String> args) throws InterruptedException {
        ParsedArguments globals;
        try {
            globals = ParsedArguments.parse(GLOBAL_FLAGS, args, context.environment(), false);
        } catch (MachineUsageException e) {
            return reportUsageError(e, Optional.empty(), GLOBAL_FLAGS);
        }
        if (globals.bool("version")) {
            context.out().println(MachineHelp.version());
            return SUCCESS;
        }
        List<String> commandAndArgs = globals.positional();
        if (globals.bool("help") || commandAndArgs.isEmpty() || commandAndArgs.equals(List.of("help"))) {
            printHelp(program, context);
            return SUCCESS;
        }
        boolean isHelpCommand = commandAndArgs.getFirst().equals("help");
        String name = isHelpCommand ? commandAndArgs.get(1) : commandAndArgs.getFirst();
        Optional<MachineCommand> command = MachineCommands.named(name);
        if (command.isEmpty()) {
            context.err()
                    .println(program + ": '" + name + "' is not a " + program + " command. See '" + program
                            + " --help'.");
            return MachineError.FAILED;
        }
        return runCommand(
                globals,
                command.get(),
                isHelpCommand ? List.of("--help") : commandAndArgs.subList(1, commandAndArgs.size()),
                args);
    }

    private int runCommand(ParsedArguments globals, MachineCommand command, List<String> args, List<String> allArgs)
            throws InterruptedException {
        List<String> commandLine = new ArrayList<>(List.of(program));
        commandLine.addAll(allArgs);
        List<MachineFlag> flags = new ArrayList<>(command.flags());
        flags.add(MachineFlag.bool("help", "show help").withShortName("h"));
        try {
            boolean helpRequested = !args.isEmpty() && HELP_FLAGS.contains(args.getFirst());
            if (command.equals(MachineCommands.CREATE) && !helpRequested) {
                ParsedArguments unparsed = ParsedArguments.unparsed(args, context.environment());
                flags.addAll(MachineCreateCommand.selectDriver(new MachineInvocation(
                                program, globals, command, unparsed, commandLine, context, topologyDirectory, skep))
                        .flags());
            }
            boolean parsesFlags = !command.equals(MachineCommands.SSH);
            ParsedArguments arguments = parsesFlags || helpRequested
                    ? ParsedArguments.parse(flags, args, context.environment(), true)
                    : ParsedArguments.unparsed(args, context.environment());
            if (helpRequested || (parsesFlags && arguments.bool("help"))) {
                new MachineHelp(context.out(), program)
                        .printCommandHelp(
                                command,
                                flags.stream()
                                        .filter(flag -> !flag.name().equals("help"))
                                        .toList());
                return SUCCESS;
            }
            command.action()
                    .run(new MachineInvocation(
                            program, globals, command, arguments, commandLine, context, topologyDirectory, skep));
            return SUCCESS;
        } catch (MachineUsageException e) {
            return reportUsageError(e, Optional.of(command), flags);
        } catch (MachineError error) {
            context.err().println(error.getMessage());
            return error.exitCode();
        } catch (UserError error) {
            context.err().println(error.getMessage());
            return MachineError.FAILED;
        } catch (UncheckedIOException error) {
            context.err().println(error.getMessage() + ": " + error.getCause());
            return MachineError.FAILED;
        } finally {
            context.out().flush();
            context.err().flush();
        }
    }

    /**
     * Prints the help and the usage error, and returns the exit code. Like Docker Machine, every command except {@code
     * create} exits with 0 after an invalid flag.
     */
    private int reportUsageError(MachineUsageException e, Optional<MachineCommand> command, List<MachineFlag> flags) {
        context.out().println("Incorrect Usage.");
        context.out().println();
        MachineHelp help = new MachineHelp(context.out(), program);
        command.ifPresentOrElse(
                failedCommand -> help.printCommandHelp(failedCommand, flags),
                () -> help.printOverview(GLOBAL_FLAGS, MachineCommands.ALL));
        context.err().println(e.getMessage());
        return command.equals(Optional.of(MachineCommands.CREATE)) ? MachineError.FAILED : SUCCESS;
    }
}
