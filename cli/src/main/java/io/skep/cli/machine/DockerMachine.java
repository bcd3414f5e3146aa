package io.skep.cli.machine;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepVersion;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.MachineUsageException;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.command.MachineCommand;
import io.skep.cli.machine.command.MachineCreateCommand;
import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The {@code docker-machine} command line. Parses the global flags, finds the command and runs it, with Docker
 * Machine's exit codes.
 */
public final class DockerMachine {
    /** The Docker Machine version whose commands, output and store format skep is compatible with. */
    static final String COMPATIBLE = "0.16.2";

    private static final int SUCCESS = 0;
    private static final List<String> HELP = List.of("-h", "--help", "-help");

    public static final List<MachineFlag> GLOBALS = List.of(
            MachineFlag.truth("debug", "Accepted for compatibility and ignored").orLetter("D").orVariable("MACHINE_DEBUG"),
            MachineFlag.text("storage-path", "", "Configures storage path")
                    .orLetter("s")
                    .orVariable("MACHINE_STORAGE_PATH"),
            MachineFlag.text("tls-ca-cert", "", "CA to verify remotes against").orVariable("MACHINE_TLS_CA_CERT"),
            MachineFlag.text("tls-ca-key", "", "Private key to generate certificates").orVariable("MACHINE_TLS_CA_KEY"),
            MachineFlag.text("tls-client-cert", "", "Client cert to use for TLS").orVariable("MACHINE_TLS_CLIENT_CERT"),
            MachineFlag.text("tls-client-key", "", "Private key used in client TLS auth")
                    .orVariable("MACHINE_TLS_CLIENT_KEY"),
            MachineFlag.text("github-api-token", "", "Accepted for compatibility and ignored").orVariable("MACHINE_GITHUB_API_TOKEN"),
            MachineFlag.truth("native-ssh", "Accepted for compatibility and ignored; skep manages its own SSH connections").orVariable("MACHINE_NATIVE_SSH"),
            MachineFlag.text("bugsnag-api-token", "", "Accepted for compatibility and ignored; skep sends no crash reports")
                    .orVariable("MACHINE_BUGSNAG_API_TOKEN"),
            MachineFlag.truth("help", "Show help").orLetter("h"),
            MachineFlag.truth("version", "Print the version").orLetter("v"));

    private final String program;
    private final CommandContext around;
    private final Optional<Path> topology;

    /**
     * Creates a command line that, like Docker Machine, knows only the machines in the store.
     *
     * @param program the name the program was invoked by
     */
    public DockerMachine(String program, CommandContext around) {
        this(program, around, Optional.empty());
    }

    /**
     * Creates the command line of {@code skep machine}, which also knows the hosts of a topology.
     *
     * @param topology the topology's directory
     */
    public DockerMachine(String program, CommandContext around, Optional<Path> topology) {
        this.program = program;
        this.around = around;
        this.topology = topology;
    }

    /** Runs the command that the arguments name and returns the exit code. */
    public int run(List<String> words) throws InterruptedException {
        ParsedArguments globals;
        try {
            globals = ParsedArguments.of(GLOBALS, words, around.environment(), false);
        } catch (MachineUsageException wrong) {
            return misunderstood(wrong, Optional.empty(), GLOBALS);
        }
        if (globals.truth("version")) {
            around.out().println(version());
            return SUCCESS;
        }
        List<String> rest = globals.words();
        if (globals.truth("help") || rest.isEmpty() || rest.equals(List.of("help"))) {
            new MachineHelp(around.out(), program).of(GLOBALS, MachineCommands.ALL);
            return SUCCESS;
        }
        boolean help = rest.getFirst().equals("help");
        String name = help ? rest.get(1) : rest.getFirst();
        Optional<MachineCommand> command = MachineCommands.named(name);
        if (command.isEmpty()) {
            around.err()
                    .println(program + ": '" + name + "' is not a " + program + " command. See '" + program
                            + " --help'.");
            return MachineError.FAILED;
        }
        return run(globals, command.get(), help ? List.of("--help") : rest.subList(1, rest.size()), words);
    }

    private int run(ParsedArguments globals, MachineCommand command, List<String> words, List<String> all)
            throws InterruptedException {
        List<String> whole = new ArrayList<>(List.of(program));
        whole.addAll(all);
        List<MachineFlag> flags = new ArrayList<>(command.flags());
        flags.add(MachineFlag.truth("help", "show help").orLetter("h"));
        try {
            boolean asksForHelp = !words.isEmpty() && HELP.contains(words.getFirst());
            if (command instanceof MachineCreateCommand create && !asksForHelp) {
                ParsedArguments plain = ParsedArguments.plain(words, around.environment());
                flags.addAll(create.driverOf(new MachineInvocation(program, globals, command, plain, whole, around, topology))
                        .flags());
            }
            ParsedArguments typed = command.readsFlags() || asksForHelp
                    ? ParsedArguments.of(flags, words, around.environment(), true)
                    : ParsedArguments.plain(words, around.environment());
            if (asksForHelp || (command.readsFlags() && typed.truth("help"))) {
                new MachineHelp(around.out(), program)
                        .of(
                                command,
                                flags.stream()
                                        .filter(each -> !each.name().equals("help"))
                                        .toList());
                return SUCCESS;
            }
            command.run(new MachineInvocation(program, globals, command, typed, whole, around, topology));
            return SUCCESS;
        } catch (MachineUsageException wrong) {
            return misunderstood(wrong, Optional.of(command), flags);
        } catch (MachineError error) {
            around.err().println(error.getMessage());
            return error.code();
        } catch (UserError error) {
            around.err().println(error.getMessage());
            return MachineError.FAILED;
        } catch (UncheckedIOException error) {
            around.err().println(error.getMessage() + ": " + error.getCause());
            return MachineError.FAILED;
        } finally {
            around.out().flush();
            around.err().flush();
        }
    }

    /**
     * Prints the help and the usage error, and returns the exit code. Like Docker Machine, every command except {@code
     * create} exits with 0 after an invalid flag.
     */
    private int misunderstood(MachineUsageException wrong, Optional<MachineCommand> command, List<MachineFlag> flags) {
        around.out().println("Incorrect Usage.");
        around.out().println();
        MachineHelp help = new MachineHelp(around.out(), program);
        command.ifPresentOrElse(each -> help.of(each, flags), () -> help.of(GLOBALS, MachineCommands.ALL));
        around.err().println(wrong.getMessage());
        return command.filter(MachineCreateCommand.class::isInstance).isPresent() ? MachineError.FAILED : SUCCESS;
    }

    /** Returns the line that {@code version} prints. */
    public static String version() {
        return "docker-machine version " + COMPATIBLE + ", build skep-" + SkepVersion.NUMBER;
    }
}
