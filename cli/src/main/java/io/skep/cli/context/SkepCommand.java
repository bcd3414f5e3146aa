package io.skep.cli.context;

import static io.skep.plans.remote.Command.quoted;

import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The word {@code skep} itself: what may stand before the name of a subcommand. A subcommand reaches it through
 * {@code @ParentCommand} and asks it where to work.
 */
@Command(
        name = "skep",
        description =
                "Provision Docker Swarm clusters from one declarative topology: hosts, engines, swarm and services.",
        synopsisSubcommandLabel = "COMMAND",
        subcommandsRepeatable = false)
public final class SkepCommand {
    private final CommandContext around;
    private volatile boolean changed;

    public SkepCommand(CommandContext around) {
        this.around = around;
    }

    /** As if {@code -chdir} had been typed. */
    public static SkepCommand in(Path folder, CommandContext around) {
        SkepCommand skep = new SkepCommand(around);
        skep.chdir = folder;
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

    /** The folder to read the topology from and to keep the state in: absolute, not checked to exist. */
    public Path directory() {
        return chdir.toAbsolutePath().normalize();
    }

    /** What the command finds around it. */
    public CommandContext around() {
        return around;
    }

    /** Where skep keeps its own files for this topology: state, keys, ssh_config. */
    public Path ownFolder() {
        return workspace().folder();
    }

    /** The workspace that is worked in. */
    public Workspace workspace() {
        return Workspace.current(directory(), around.environment());
    }

    /** The environment, with the name of the workspace in it for the topology to see. */
    public Map<String, String> environment() {
        TreeMap<String, String> environment = new TreeMap<>(around.environment());
        environment.put(Workspace.VARIABLE, workspace().name());
        return environment;
    }

    /** What is recorded; empty where nothing was ever planned here. What was odd about it is said on the error stream. */
    public Optional<State> state() {
        BackendStateStore store = store();
        Optional<State> state = store.load();
        store.remarks().forEach(remark -> around.err().println("Warning: " + remark));
        return state;
    }

    /** Where the state of this folder is kept. */
    public BackendStateStore store() {
        return keeping().store();
    }

    /** Where the state of this folder is kept, and with which keys. */
    public BackendConfig keeping() {
        return BackendConfig.here(this, List.of());
    }

    /** How to type skep again for the same folder, as in {@code ./skep -chdir=shop}. */
    public String typed() {
        String word = startedAsDockerMachine() ? "skep" : System.getProperty("skep.typed", "skep");
        String program = quoted(List.of(word));
        return chdir.toString().isEmpty() ? program : program + " -chdir=" + quoted(List.of(chdir.toString()));
    }

    /** A file as one types it where skep was started. */
    public Path seenFromShell(Path file) {
        Path here = Path.of("").toAbsolutePath();
        return file.startsWith(here) ? here.relativize(file) : file;
    }


    /** The word skep before any subcommand, however deep. */
    public static SkepCommand of(CommandSpec command) {
        return (SkepCommand) command.root().userObject();
    }

    /** Notes that this run has begun to change infrastructure or the state. */
    public void markChanged() {
        changed = true;
    }

    public boolean hasChanged() {
        return changed;
    }

    boolean helpAsked() {
        return help;
    }

    /** Whether skep was started under Docker Machine's name. */
    public static boolean startedAsDockerMachine() {
        return Path.of(System.getProperty("skep.typed", "skep")).endsWith("docker-machine");
    }
}
