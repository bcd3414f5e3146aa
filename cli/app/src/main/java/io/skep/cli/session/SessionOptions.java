package io.skep.cli.session;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.FailurePrinter;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The options of every command that works on the whole topology: what to plan, and how to show it. */
public final class SessionOptions {
    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli before the command is called
    private CommandSpec command;

    @Mixin
    private final PlanningOptions planning = new PlanningOptions();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    public SkepCommand skep() {
        return RootCommand.of(command);
    }

    public PlanningOptions planning() {
        return planning;
    }

    public OutputOptions output() {
        return output;
    }

    /** Returns the variable inputs from the command line. */
    public List<VariableInput> variableInputs() {
        return planning.variables().inputs(skep().directory());
    }

    /** Runs an action in a session with these options and returns the exit code. */
    public int run(CommandSession.SessionAction action) throws Exception {
        return CommandSession.run(skep(), planning, output, action);
    }

    /** Like {@link #run}, but leaves standard output to the action: progress and warnings go to standard error. */
    public int runReportingToStandardError(CommandSession.SessionAction action) throws Exception {
        CommandContext context = skep().context();
        CommandContext redirected = context.redirected(context.in(), context.err(), context.err());
        return CommandSession.run(skep(), redirected, planning, output, action);
    }

    /**
     * Asks the user to confirm an operation by typing {@code yes}. Returns the exit code if the user declines.
     *
     * @param commandLine the command that skips the question
     * @throws UserError if prompts are disabled
     */
    public Optional<ExitCode> ask(String question, String commandLine) {
        if (!output.canPrompt()) {
            throw new UserError(
                    "Approval is required, but prompts are disabled. Nothing was changed. To skip approval, run: "
                            + commandLine);
        }
        return ConfirmationPrompt.requiringYes(skep().context(), question).ask(commandLine);
    }

    /** Prints a failure, after a prefix, as if it had ended the command. Returns its exit code. */
    synchronized int report(String prefix, SkepCommand workspace, Exception failure) {
        CommandLine commandLine = command.commandLine();
        commandLine.getErr().print(prefix);
        return ((FailurePrinter) commandLine.getExecutionExceptionHandler())
                .print(failure, workspace, commandLine.getErr());
    }
}
