package io.skep.cli.session;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The top-level {@code skep} command, with the options that precede a subcommand, which gets it as its {@code @ParentCommand}. */
@Command(
        name = "skep",
        description =
                "Provision Docker Swarm clusters from one declarative topology: hosts, engines, swarm and services.",
        synopsisSubcommandLabel = "COMMAND",
        subcommandsRepeatable = false)
public final class RootCommand extends SkepCommand {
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
    boolean help;

    /** Null unless picocli has parsed this command. */
    @Spec
    private @Nullable CommandSpec spec;

    public RootCommand(CommandContext context) {
        super(context);
    }

    /** Returns the top-level command of a subcommand at any depth. */
    public static SkepCommand of(CommandSpec command) {
        return (SkepCommand) command.root().userObject();
    }

    @Override
    protected Path chdir() {
        return chdir;
    }

    @Override
    public String commandName() {
        return spec == null
                ? ""
                : spec.commandLine().getParseResult().asCommandLineList().stream()
                        .skip(1)
                        .map(picocli.CommandLine::getCommandName)
                        .collect(Collectors.joining(" "));
    }
}
