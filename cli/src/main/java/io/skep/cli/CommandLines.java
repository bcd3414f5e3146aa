package io.skep.cli;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.EscapingWriter;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.text.value.NameSuggester;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Builds and runs the picocli command line, creating only the subcommands that the arguments need. */
public final class CommandLines {
    private final CommandContext around;
    private final PrintWriter out;
    private final PrintWriter err;

    CommandLines(CommandContext around) {
        this.around = around;
        // picocli decides by itself whether to color its help.
        this.out = EscapingWriter.unescaped(around.out());
        this.err = EscapingWriter.unescaped(around.err());
    }

    /**
     * Runs a command and returns its exit code. The arguments must have been normalized by {@link ArgumentNormalizer}.
     */
    int run(List<String> typed) {
        List<String> arguments = helped(typed);
        Optional<String> command = commandIn(arguments);
        if (command.isPresent() && Subcommands.named(command.get()).isEmpty()) {
            return unknown(command.get());
        }
        List<Subcommands.Subcommand> needed =
                command.flatMap(Subcommands::named).map(List::of).orElse(Subcommands.ALL);
        CommandLine skep = commandLine(needed);
        if (arguments.isEmpty()) {
            skep.usage(err);
            return ExitCode.FAILED.number();
        }
        command.ifPresent(name -> TerraformEnvironment.warnings(name, around.environment())
                .forEach(warning -> around.err().println("Warning: " + warning)));
        try {
            return skep.execute(arguments.toArray(String[]::new));
        } catch (Error fault) {
            // picocli passes only exceptions to the handler, not errors.
            return ExceptionHandler.fault(fault, err);
        }
    }

    /** Rewrites {@code help plan}, which other tools accept, to {@code plan --help}. */
    private static List<String> helped(List<String> typed) {
        int place = placeOfCommand(typed);
        if (place < 0 || !typed.get(place).equals("help")) {
            return typed;
        }
        List<String> words = new ArrayList<>(typed);
        words.remove(place);
        words.add("--help");
        return words;
    }

    /** Returns the command line with every subcommand, for completion scripts and generated documentation. */
    public static CommandLine whole(CommandContext around) {
        return new CommandLines(around).commandLine(Subcommands.ALL);
    }

    private CommandLine commandLine(List<Subcommands.Subcommand> subcommands) {
        CommandLine skep = new CommandLine(new SkepCommand(around));
        subcommands.forEach(each -> skep.addSubcommand(each.name(), each.make().get()));
        skep.getSubcommands().values().forEach(TerraformHints::acceptDisplayFlags);
        HelpLayout.apply(skep);
        return skep.setOverwrittenOptionsAllowed(true)
                .setOut(out)
                .setErr(err)
                .setUsageHelpAutoWidth(true)
                .setParameterExceptionHandler((problem, _) -> misunderstood(problem))
                .setExecutionExceptionHandler(new ExceptionHandler());
    }

    /** Returns the first argument that is neither an option of {@link SkepCommand} nor the value of one. */
    private static Optional<String> commandIn(List<String> arguments) {
        int place = placeOfCommand(arguments);
        return place < 0 ? Optional.empty() : Optional.of(arguments.get(place));
    }

    /** Returns the index of the command name in the arguments, or -1 if there is none. */
    static int placeOfCommand(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (!word.startsWith("-")) {
                return i;
            }
            if (word.equals("--chdir")) {
                i++;
            }
        }
        return -1;
    }

    private int unknown(String command) {
        err.println("skep has no command \"" + ControlCharacters.escape(command) + "\"."
                + TerraformHints.forCommand(command)
                        .or(() -> NameSuggester.closest(command, Subcommands.names())
                                .map(word -> "Did you mean \"" + word + "\"?"))
                        .map(advice -> " " + advice)
                        .orElse(""));
        err.println("To see all commands, run `skep --help`.");
        err.flush();
        return ExitCode.FAILED.number();
    }

    private static int misunderstood(ParameterException problem) {
        CommandLine command = problem.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(ControlCharacters.escape(String.valueOf(problem.getMessage())));
        List<String> advice = problem instanceof UnmatchedArgumentException unmatched
                ? TerraformHints.forArguments(command.getCommandName(), unmatched.getUnmatched())
                : List.of();
        advice.forEach(err::println);
        if (advice.isEmpty()) {
            UnmatchedArgumentException.printSuggestions(problem, err);
        }
        err.println("To see the available options, run `" + command.getCommandSpec().qualifiedName() + " --help`.");
        err.flush();
        return ExitCode.FAILED.number();
    }
}
