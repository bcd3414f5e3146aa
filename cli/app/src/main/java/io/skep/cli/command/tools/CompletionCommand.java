package io.skep.cli.command.tools;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** Prints a shell completion script for skep's commands and flags. */
@Command(
        name = "completion",
        description = {"Print a completion script for bash and zsh.", "Load it with: source <(skep completion)"},
        footer = "  skep completion")
public final class CompletionCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    private final Function<CommandContext, CommandLine> allCommands;

    public CompletionCommand(Function<CommandContext, CommandLine> allCommands) {
        this.allCommands = allCommands;
    }

    @Override
    public Integer call() {
        skep.context().out().print(AutoComplete.bash("skep", allCommands.apply(skep.context())));
        skep.context().out().flush();
        return ExitCode.SUCCESS.number();
    }
}
