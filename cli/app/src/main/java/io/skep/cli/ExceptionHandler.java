package io.skep.cli;

import io.skep.cli.context.FailurePrinter;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.SkepVersion;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.EscapingWriter;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.TextWidth;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/**
 * Converts an exception thrown by a command to an error message and an {@link ExitCode}. No other class maps exceptions
 * to exit codes.
 */
final class ExceptionHandler implements IExecutionExceptionHandler, FailurePrinter {
    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parseResult) {
        return command.getCommandSpec().root().userObject() instanceof SkepCommand skep
                ? print(failure, skep, command.getErr())
                : report(failure, command.getErr(), TextWidth.PIPE::wrapMessage);
    }

    @Override
    public int print(Exception failure, SkepCommand skep, PrintWriter err) {
        TextWidth width = skep.context().width();
        int exitCode =
                report(failure, err, message -> width.wrapMessage(skep.advice().inWorkspace(message)));
        if (exitCode == ExitCode.BUG.number() || failure instanceof InterruptedException) {
            return exitCode;
        }
        skep.advice().add(NextStep.of(failure));
        // FAILED and LOCKED would suggest that nothing happened. A run that has begun to make changes exits with
        // PARTIAL instead.
        if (skep.hasChanged() && (exitCode == ExitCode.FAILED.number() || exitCode == ExitCode.LOCKED.number())) {
            err.println(width.wrapMessage(
                    "This run had already made changes, and the state may be missing the last of them."));
            skep.advice().add(List.of(NextStep.manual("Fix the error."), NextStep.skep("plan")));
            exitCode = ExitCode.PARTIAL.number();
        }
        skep.advice().print(err);
        return exitCode;
    }

    /** Prints a failure and returns its exit code. */
    private static int report(Exception failure, PrintWriter err, UnaryOperator<String> layout) {
        ExitCode exitCode = exitCodeOf(failure);
        if (exitCode == ExitCode.BUG) {
            return reportBug(failure, err);
        } else {
            err.println(layout.apply("Error: " + ControlCharacters.escape(messageOf(failure))));
        }
        err.flush();
        return exitCode.number();
    }

    /** Prints an internal error with its stack trace and returns its exit code. */
    static int reportBug(Throwable failure, PrintWriter err) {
        err.println(
                "This is a bug in skep " + SkepVersion.NUMBER + ". Please report it and include the following output:");
        failure.printStackTrace(new EscapingWriter(err, /* colored= */ () -> false));
        err.flush();
        return ExitCode.BUG.number();
    }

    private static String messageOf(Exception failure) {
        return switch (failure) {
            case InterruptedException _ ->
                "Interrupted. Progress so far is saved in the state. Run `skep apply` to resume.";
            case UncheckedIOException wrapped -> withCause(rawMessageOf(wrapped), String.valueOf(wrapped.getCause()));
            default -> rawMessageOf(failure);
        };
    }

    /** Appends a cause such as {@code java.io.IOException: Disk full}, unless the message already gives its reason. */
    private static String withCause(String message, String cause) {
        String reason = cause.substring(cause.indexOf(": ") + 1).strip();
        return message.contains(reason) ? message : message + ": " + cause;
    }

    private static String rawMessageOf(Exception failure) {
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }

    static ExitCode exitCodeOf(Exception failure) {
        return switch (failure) {
            case StalePlanException _ -> ExitCode.STALE_PLAN;
            case StateLockedException _ -> ExitCode.LOCKED;
            case PreflightFailure _ -> ExitCode.REFUSED;
            case UserError _, RemoteException _, UncheckedIOException _ -> ExitCode.FAILED;
            case InterruptedException _ -> ExitCode.INTERRUPTED;
            default -> ExitCode.BUG;
        };
    }
}
