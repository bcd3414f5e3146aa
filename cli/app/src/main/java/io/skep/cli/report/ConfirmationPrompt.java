package io.skep.cli.report;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.workspace.Workspace;
import io.skep.plans.failure.UserError;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Asks the user to confirm an action other than applying a plan.
 *
 * @param text the question, including what to type to confirm
 * @param expectedAnswer the only answer that confirms
 */
public record ConfirmationPrompt(CommandContext context, String text, String expectedAnswer) {

    /** Creates a prompt that the user confirms by typing {@code yes}. */
    public static ConfirmationPrompt requiringYes(CommandContext context, String question) {
        return new ConfirmationPrompt(context, question + " Type \"yes\" to confirm.", "yes");
    }

    /** Like {@link #requiringYes(CommandContext, String)}, for a question about the current workspace's cluster or state. */
    public static ConfirmationPrompt requiringYes(SkepCommand skep, String question) {
        return requiringYes(skep.context(), namingWorkspace(skep, question));
    }

    /** Adds the workspace to a question that ends with a question mark, unless it is the default one. */
    public static String namingWorkspace(SkepCommand skep, String question) {
        Workspace workspace = skep.workspace();
        return workspace.isDefault()
                ? question
                : question.replaceFirst("\\?(?=[^?]*$)", " in workspace \"" + workspace.name() + "\"?");
    }

    /** Creates a prompt for an irreversible action, which the user confirms by typing the topology name. */
    public static ConfirmationPrompt requiringName(CommandContext context, String name) {
        return new ConfirmationPrompt(context, "\nTo confirm, type the name of the topology: " + name, name);
    }

    /**
     * Prints the prompt and waits for an answer. Returns empty if the user confirms, and otherwise the exit code.
     *
     * @param nonInteractiveCommand the command that skips this prompt
     * @throws UserError if standard input has ended; the error suggests that command
     */
    public Optional<ExitCode> ask(String nonInteractiveCommand) {
        context.out().print(text + "\n");
        String answer = readAnswer(context)
                .orElseThrow(() ->
                        new UserError("Cannot ask for confirmation because no input is available. Nothing was changed. "
                                + "Run the command in a terminal, or run: " + nonInteractiveCommand));
        return answer.equals(expectedAnswer) ? Optional.empty() : Optional.of(declined(context));
    }

    /** Says that the user has declined, and returns the exit code that every command has for that. */
    public static ExitCode declined(CommandContext context) {
        context.out().println("Canceled. Nothing was changed.");
        return ExitCode.FAILED;
    }

    /** Waits for the answer to a question that was just printed. Returns empty if standard input has ended. */
    public static Optional<String> readAnswer(CommandContext context) {
        context.out().print("  Answer: ");
        context.out().flush();
        try {
            String answer = new BufferedReader(new InputStreamReader(context.in(), StandardCharsets.UTF_8)).readLine();
            context.out().println();
            return Optional.ofNullable(answer).map(String::strip);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the answer from standard input", e);
        }
    }
}
