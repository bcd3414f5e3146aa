package io.skep.cli.context;

import static io.skep.plans.remote.Command.quoteAll;

import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.workspace.Workspace;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The top-level {@code skep} command, with the options that precede a subcommand. Subcommands access it through {@code
 * @ParentCommand} to get the working directory, workspace and state.
 */
@Command(
        name = "skep",
        description =
                "Provision Docker Swarm clusters from one declarative topology: hosts, engines, swarm and services.",
        synopsisSubcommandLabel = "COMMAND",
        subcommandsRepeatable = false)
public final class SkepCommand {
    private final CommandContext context;
    private final Advice advice = new Advice(this);
    private volatile boolean changed;
    private String invocationPrefix = "";
    private volatile Optional<Workspace> pinnedWorkspace = Optional.empty();
    private volatile Optional<Consumer<String>> liveDisplay = Optional.empty();

    public SkepCommand(CommandContext context) {
        this.context = context;
    }

    /** Creates a command that works in the given directory, as with {@code -chdir}. */
    public static SkepCommand inDirectory(Path directory, CommandContext context) {
        SkepCommand skep = new SkepCommand(context);
        skep.chdir = directory;
        return skep;
    }

    @Option(
            names = "--chdir",
            paramLabel = "DIR",
            description = "Run as if skep had been started in DIR. Must come before the command.")
    private Path chdir = Path.of("");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = picocli.CommandLine.ScopeType.INHERIT,
            description = "Show this help.")
    private boolean help;

    /** Null unless picocli has parsed this command. */
    @Spec
    private @Nullable CommandSpec spec;

    /** Returns the subcommand that is running, without its arguments, such as {@code state rm}. */
    String commandName() {
        return spec == null
                ? "machine"
                : spec.commandLine().getParseResult().asCommandLineList().stream()
                        .skip(1)
                        .map(picocli.CommandLine::getCommandName)
                        .collect(Collectors.joining(" "));
    }

    /** Returns the absolute path of the directory that contains the topology and its local state. It may not exist. */
    public Path directory() {
        return chdir.toAbsolutePath().normalize();
    }

    /** Returns a command that works in another workspace of the same directory, with its own output. */
    public SkepCommand inWorkspace(String name, CommandContext outputs) {
        Map<String, String> environment = new TreeMap<>(context.environment());
        environment.put(Workspace.VARIABLE, name);
        SkepCommand skep = inDirectory(
                chdir,
                new CommandContext(
                        outputs.in(),
                        outputs.out(),
                        outputs.err(),
                        environment,
                        outputs.terminal(),
                        context.clock(),
                        context.components(),
                        context.redactor()));
        skep.spec = spec;
        skep.invocationPrefix = Workspace.VARIABLE + "=" + name + " ";
        return skep;
    }

    /** Returns the next steps of this command's failures. */
    public Advice advice() {
        return advice;
    }

    /** Returns the context that the command runs in. */
    public CommandContext context() {
        return context;
    }

    /** Returns the directory with skep's files for the current workspace: state, keys and ssh_config. */
    public Path dataDirectory() {
        return workspace().directory();
    }

    /** Returns the current workspace. */
    public Workspace workspace() {
        return pinnedWorkspace.orElseGet(() -> Workspace.current(directory(), context.environment()));
    }

    /** Stays in the current workspace, even if the user selects another while this command runs. */
    public void pinWorkspace() {
        pinnedWorkspace = Optional.of(workspace());
    }

    /** Returns the environment with the workspace's name added, so that the topology can read it. */
    public Map<String, String> environment() {
        TreeMap<String, String> environment = new TreeMap<>(context.environment());
        environment.put(Workspace.VARIABLE, workspace().name());
        return environment;
    }

    /**
     * Loads the current workspace's state, printing any warnings to standard error. Returns empty if no state exists
     * yet.
     */
    public Optional<State> state() {
        BackendStateStore store = store();
        Optional<State> state = store.load();
        store.warnings().forEach(warning -> context.err().println("Warning: " + warning));
        return state;
    }

    /** Returns the state store of the current workspace. */
    public BackendStateStore store() {
        return backend().store();
    }

    /** Returns the backend and the encryption keys of the current workspace. */
    public BackendConfig backend() {
        return BackendConfig.current(this, List.of());
    }

    /** Returns the command prefix that runs skep in the same directory, such as {@code ./skep -chdir=shop}. */
    public String invocation() {
        String executable = isStartedAsDockerMachine() ? "skep" : System.getProperty("skep.typed", "skep");
        String program = invocationPrefix + quoteAll(List.of(executable));
        return chdir.toString().isEmpty() ? program : program + " -chdir=" + quoteAll(List.of(chdir.toString()));
    }

    /** Returns a path for display: relative to the directory that skep was started in, if the file is inside it. */
    public Path displayPath(Path file) {
        Path startDirectory = Path.of("").toAbsolutePath();
        return file.startsWith(startDirectory) ? startDirectory.relativize(file) : file;
    }

    /** Returns the top-level command of a subcommand at any depth. */
    public static SkepCommand of(CommandSpec command) {
        return (SkepCommand) command.root().userObject();
    }

    /** Prints a progress message on standard error, unless a live display is open. */
    void reportProgress(String line) {
        liveDisplay.ifPresentOrElse(display -> display.accept(line), () -> {
            context.err().println(line);
            context.err().flush();
        });
    }

    /** Sets the display that redraws the terminal, and would erase a message that is printed beside it. */
    public void setLiveDisplay(Optional<Consumer<String>> display) {
        liveDisplay = display;
    }

    /** Records that this run has begun to change infrastructure or the state. */
    public void markChanged() {
        changed = true;
    }

    public boolean hasChanged() {
        return changed;
    }

    boolean isHelpRequested() {
        return help;
    }

    /** Returns whether skep was started under the name {@code docker-machine}. */
    public static boolean isStartedAsDockerMachine() {
        return Path.of(System.getProperty("skep.typed", "skep")).endsWith("docker-machine");
    }
}
