package io.skep.cli.command.connect;

import io.skep.cli.context.CommandContext;
import io.skep.cli.report.LinePrinter;
import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.core.apply.ParallelExec;
import io.skep.plans.text.Wording;
import java.io.PrintWriter;
import java.util.List;

/**
 * Prints the output of remote commands line by line as it arrives, followed by their results. Thread-safe.
 *
 * @param err receives the command's standard error and skep's own status lines
 * @param dataOut standard output, with control characters left unescaped when it is piped
 */
record ExecReporter(LinePrinter printer, PrintWriter out, PrintWriter err, PrintWriter dataOut) {
    static ExecReporter of(CommandContext context, boolean json) {
        CommandContext unredacted = context.withoutRedaction();
        return new ExecReporter(
                new LinePrinter(json, unredacted.out()), context.out(), unredacted.err(), context.dataOut());
    }

    void printHostLine(String host, boolean isStderr, String text) {
        printer.print(isStderr ? err : out, host + " | " + text, lineEvent(host, isStderr, text));
    }

    void printTaskLine(String host, boolean isStderr, String text) {
        printer.print(isStderr ? err : dataOut, text, lineEvent(host, isStderr, text));
    }

    /** Announces the task in which the command is about to run, such as {@code web.1 on worker-1}. */
    void reportTaskLocation(String location) {
        printer.printText(err, "Running in " + location + ":");
    }

    void reportHostResults(List<ParallelExec.ExecResult> results) {
        List<ParallelExec.ExecResult> failed =
                results.stream().filter(result -> !result.isSuccess()).toList();
        String count = (results.size() - failed.size()) + " of " + Wording.count(results.size(), "host");
        printer.printText(err, "Succeeded on " + count + "." + (failed.isEmpty() ? "" : " Failed on:"));
        failed.forEach(result -> printer.printText(err, "  " + result.host().label() + ": " + result.describe()));
        for (ParallelExec.ExecResult result : results) {
            printer.printJson(LinePrinter.event("ended")
                    .with("host", result.host().label())
                    .with("address", result.host().toString())
                    .with("exit", result.exitCode())
                    .withIf(result.exitCode().isEmpty(), "error", result.failureReason()));
        }
    }

    void reportTaskResult(String location, int exitCode) {
        printer.printJson(LinePrinter.event("ended").with("place", location).with("exit", exitCode));
        if (exitCode != 0) {
            printer.printText(err, location + ": exit code " + exitCode);
        }
    }

    private static JsonWriter.Fields lineEvent(String host, boolean isStderr, String text) {
        return LinePrinter.event("line")
                .with("host", host)
                .with("stream", isStderr ? "stderr" : "stdout")
                .with("text", text);
    }
}
