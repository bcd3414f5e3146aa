package io.skep.cli.command.connect;

import io.skep.cli.context.CommandContext;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.OutputOptions;
import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.core.apply.ParallelExec;
import io.skep.plans.text.Wording;
import java.io.PrintWriter;
import java.util.List;

/**
 * Prints the output of remote commands line by line as it arrives, followed by their results. Implementations are
 * thread-safe.
 */
interface ExecReporter {

    /** Returns the reporter for the selected output format. */
    static ExecReporter of(CommandSession session, OutputOptions outputOptions) {
        CommandContext context = session.skep().context();
        return outputOptions.json()
                ? new JsonOutput(context.withoutRedaction().out())
                : new HumanOutput(context.out(), context.withoutRedaction().err(), context.dataOut());
    }

    /** Prints one output line of a command that runs on hosts, identifying the host. */
    void printHostLine(String host, boolean isStderr, String text);

    /** Prints one output line of a command that runs in a task's container. */
    void printTaskLine(String host, boolean isStderr, String text);

    /** Announces the task in which the command is about to run, such as {@code web.1 on worker-1}. */
    void reportTaskLocation(String location);

    /** Reports the command's result on each host. */
    void reportHostResults(List<ParallelExec.ExecResult> results);

    /** Reports the exit code of a command that ran in a task's container. */
    void reportTaskResult(String location, int exitCode);

    /**
     * Human-readable output. The command's standard error and skep's own status lines go to standard error.
     *
     * @param dataOut standard output, with control characters left unescaped when it is piped
     */
    record HumanOutput(PrintWriter out, PrintWriter err, PrintWriter dataOut) implements ExecReporter {

        @Override
        public synchronized void printHostLine(String host, boolean isStderr, String text) {
            print(isStderr ? err : out, host + " | " + text);
        }

        @Override
        public synchronized void printTaskLine(String host, boolean isStderr, String text) {
            print(isStderr ? err : dataOut, text);
        }

        private static void print(PrintWriter writer, String text) {
            writer.println(text);
            writer.flush();
        }

        @Override
        public void reportTaskLocation(String location) {
            err.println("Running in " + location + ":");
            err.flush();
        }

        @Override
        public void reportHostResults(List<ParallelExec.ExecResult> results) {
            List<ParallelExec.ExecResult> failed =
                    results.stream().filter(result -> !result.isSuccess()).toList();
            err.println("Succeeded on " + (results.size() - failed.size()) + " of "
                    + Wording.count(results.size(), "host") + "." + (failed.isEmpty() ? "" : " Failed on:"));
            failed.forEach(result -> err.println("  " + result.host().label() + ": " + result.describe()));
            err.flush();
        }

        @Override
        public void reportTaskResult(String location, int exitCode) {
            if (exitCode != 0) {
                err.println(location + ": exit code " + exitCode);
                err.flush();
            }
        }
    }

    /** Machine-readable output: one JSON object per line. */
    record JsonOutput(PrintWriter out) implements ExecReporter {

        @Override
        public void printHostLine(String host, boolean isStderr, String text) {
            emit(JsonWriter.object()
                    .with("type", "line")
                    .with("host", host)
                    .with("stream", isStderr ? "stderr" : "stdout")
                    .with("text", text));
        }

        @Override
        public void printTaskLine(String host, boolean isStderr, String text) {
            printHostLine(host, isStderr, text);
        }

        @Override
        public void reportTaskLocation(String location) {}

        @Override
        public void reportHostResults(List<ParallelExec.ExecResult> results) {
            results.forEach(result -> emit(JsonWriter.object()
                    .with("type", "ended")
                    .with("host", result.host().label())
                    .with("address", result.host().toString())
                    .with("exit", result.exitCode())
                    .withIf(result.exitCode().isEmpty(), "error", result.failureReason())));
        }

        @Override
        public void reportTaskResult(String location, int exitCode) {
            emit(JsonWriter.object()
                    .with("type", "ended")
                    .with("place", location)
                    .with("exit", exitCode));
        }

        private synchronized void emit(JsonWriter.Fields fields) {
            out.println(JsonWriter.toJson(fields));
            out.flush();
        }
    }
}
