package io.skep.cli.session;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.FailurePrinter;
import io.skep.cli.context.SkepCommand;
import io.skep.plans.core.config.VariableInput;
import java.util.List;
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
        return CommandSession.run(skep(), skep().context(), this, action);
    }

    /** Like {@link #run}, but leaves standard output to the action: progress and warnings go to standard error. */
    public int runReportingToStandardError(CommandSession.SessionAction action) throws Exception {
        CommandContext context = skep().context();
        CommandContext redirected = context.redirected(context.in(), context.err(), context.err());
        return CommandSession.run(skep(), redirected, this, action);
    }

    /** Prints a failure, after a prefix, as if it had ended the command. Returns its exit code. */
    synchronized int report(String prefix, SkepCommand workspace, Exception failure) {
        CommandLine commandLine = command.commandLine();
        commandLine.getErr().print(prefix);
        return ((FailurePrinter) commandLine.getExecutionExceptionHandler())
                .print(failure, workspace, commandLine.getErr());
    }
}
