package io.skep.cli.command.tools;

import io.skep.cli.context.CommandContext;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Prints a shell completion script for skep's commands and flags. */
@Command(
        name = "completion",
        description = {"Print a completion script for bash and zsh.", "Load it with: source <(skep completion)"},
        footer = "  skep completion")
public final class CompletionCommand extends ChildCommand {
    /** Matches a line of picocli's script that lists the flags of a command. */
    private static final Pattern FLAG_LIST = Pattern.compile("(?m)^ +local (flag_opts|arg_opts)=\"(.+)\"$");

    /** Matches a {@code case} label of picocli's script, below which a flag's value is completed. */
    private static final Pattern FLAG_CASE = Pattern.compile("(?m)^( +)('?-[\\w|'-]+)\\)$");

    private final Function<CommandContext, CommandLine> allCommands;

    public CompletionCommand(Function<CommandContext, CommandLine> allCommands) {
        this.allCommands = allCommands;
    }

    @Override
    public Integer call() {
        out().print(withSingleDashes(AutoComplete.bash("skep", allCommands.apply(skep().context()))));
        out().flush();
        return ExitCode.SUCCESS.number();
    }

    /**
     * Adapts picocli's script, which knows only {@code --flag}, to the spelling {@code -flag} that the manual uses. The
     * adapted script offers flags with one dash unless the user has typed two. It completes a flag's value after either
     * spelling.
     */
    private static String withSingleDashes(String script) {
        String offered = FLAG_LIST
                .matcher(script)
                .replaceAll(list -> Matcher.quoteReplacement(list.group() + "\n  [[ \"${curr_word}\" == --* ]] || "
                        + list.group(1) + "=\"" + list.group(2).replace("'--", "'-") + "\""));
        return FLAG_CASE
                .matcher(offered)
                .replaceAll(flags -> Matcher.quoteReplacement(
                        flags.group(1) + flags.group(2) + "|" + flags.group(2).replaceAll("(?<![\\w-])--", "-") + ")"));
    }
}
