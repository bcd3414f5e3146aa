package io.skep.cli.command.tools;

import io.skep.cli.context.CommandContext;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import java.util.function.Function;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Prints a shell completion script for skep's commands and flags. */
@Command(
        name = "completion",
        description = {"Print a completion script for bash and zsh.", "Load it with: source <(skep completion)"},
        footer = "  skep completion")
public final class CompletionCommand extends ChildCommand {
    private final Function<CommandContext, CommandLine> allCommands;

    public CompletionCommand(Function<CommandContext, CommandLine> allCommands) {
        this.allCommands = allCommands;
    }

    @Override
    public Integer call() {
        out().print(AutoComplete.bash("skep", allCommands.apply(skep().context())));
        out().flush();
        return ExitCode.SUCCESS.number();
    }
}
