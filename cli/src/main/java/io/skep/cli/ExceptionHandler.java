package io.skep.cli;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.SkepVersion;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.EscapingWriter;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Turns whatever a command threw into words for people and an {@link ExitCode}: the one place where that is done. */
final class ExceptionHandler implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult typed) {
        PrintWriter err = command.getErr();
        int exit = told(failure, err);
        boolean promisesNoChange = exit == ExitCode.FAILED.number() || exit == ExitCode.LOCKED.number();
        if (!promisesNoChange
                || !(command.getCommandSpec().root().userObject() instanceof SkepCommand skep)
                || !skep.hasChanged()) {
            return exit;
        }
        err.println(
                "This run had already made changes, and the state may be missing the last of them. Fix the error, then run `"
                        + skep.typed() + " plan` to see what is left to do.");
        err.flush();
        return ExitCode.PARTIAL.number();
    }

    /** Tells of a failure and answers the exit code's number. */
    static int told(Exception failure, PrintWriter err) {
        ExitCode exit = exitCodeOf(failure);
        if (exit == ExitCode.BUG) {
            return fault(failure, err);
        } else {
            err.println("Error: " + ControlCharacters.escape(messageOf(failure)));
        }
        err.flush();
        return exit.number();
    }

    /** Tells of a fault of skep itself. */
    static int fault(Throwable failure, PrintWriter err) {
        err.println("This is a fault in skep " + SkepVersion.NUMBER + " itself. Please report it with these lines:");
        failure.printStackTrace(new EscapingWriter(err, () -> false));
        err.flush();
        return ExitCode.BUG.number();
    }

    private static String messageOf(Exception failure) {
        return switch (failure) {
            case InterruptedException _ -> "Broken off. What was begun is recorded; apply goes on from there.";
            case UncheckedIOException wrapped -> withCause(textOf(wrapped), String.valueOf(wrapped.getCause()));
            default -> textOf(failure);
        };
    }

    private static String withCause(String message, String cause) {
        String reason = cause.substring(cause.indexOf(": ") + 1).strip();
        return message.contains(reason) ? message : message + ": " + cause;
    }

    private static String textOf(Exception failure) {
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
