package io.skep.cli.command.connect;

import io.skep.cli.context.CommandContext;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.OutputOptions;
import io.skep.cli.terminal.JsonWriter;
import java.io.PrintWriter;
import java.util.List;

/**
 * Prints the output of remote commands line by line as it arrives, followed by their results. Implementations are
 * thread-safe.
 */
interface ExecReporter {

    /** Returns the reporter for the selected output format. */
    static ExecReporter of(CommandSession work, OutputOptions shown) {
        CommandContext around = work.skep().around();
        return shown.json() ? new ToProgram(around.out()) : new ToPerson(around.out(), around.err(), around.data());
    }

    /** Prints an output line from one of several hosts. */
    void line(String host, boolean err, String text);

    /** Prints an output line of a command that runs in a single location. */
    void plain(String host, boolean err, String text);

    /** Announces the location of a command that runs in a single location. */
    void where(String place);

    /** Reports the result on each host. */
    void ended(List<ParallelExec.Ending> endings);

    /** Reports the exit code of a command that ran in a single location. */
    void ended(String place, int exit);

    /** Human-readable output. The command's standard error and skep's own status lines go to standard error. */
    record ToPerson(PrintWriter out, PrintWriter err, PrintWriter data) implements ExecReporter {

        @Override
        public synchronized void line(String host, boolean toErr, String text) {
            print(toErr ? err : out, host + " | " + text);
        }

        @Override
        public synchronized void plain(String host, boolean toErr, String text) {
            print(toErr ? err : data, text);
        }

        private static void print(PrintWriter where, String text) {
            where.println(text);
            where.flush();
        }

        @Override
        public void where(String place) {
            err.println("Running in " + place + ":");
            err.flush();
        }

        @Override
        public void ended(List<ParallelExec.Ending> endings) {
            List<ParallelExec.Ending> failed =
                    endings.stream().filter(each -> !each.ok()).toList();
            err.println("Succeeded on " + (endings.size() - failed.size()) + " of " + endings.size() + (endings.size() == 1 ? " host." : " hosts.") + (failed.isEmpty() ? "" : " Failed on:"));
            failed.forEach(each -> err.println("  " + each.host().label() + ": " + each.words()));
            err.flush();
        }

        @Override
        public void ended(String place, int exit) {
            if (exit != 0) {
                err.println(place + ": exit code " + exit);
                err.flush();
            }
        }
    }

    /** Machine-readable output: one JSON object per line. */
    record ToProgram(PrintWriter out) implements ExecReporter {

        @Override
        public void line(String host, boolean err, String text) {
            say(JsonWriter.object()
                    .with("type", "line")
                    .with("host", host)
                    .with("stream", err ? "stderr" : "stdout")
                    .with("text", text));
        }

        @Override
        public void plain(String host, boolean err, String text) {
            line(host, err, text);
        }

        @Override
        public void where(String place) {}

        @Override
        public void ended(List<ParallelExec.Ending> endings) {
            endings.forEach(each -> say(JsonWriter.object()
                    .with("type", "ended")
                    .with("host", each.host().label())
                    .with("address", each.host().toString())
                    .with("exit", each.exit().orElse(null))
                    .withIf(each.exit().isEmpty(), "error", each.why())));
        }

        @Override
        public void ended(String place, int exit) {
            say(JsonWriter.object().with("type", "ended").with("place", place).with("exit", exit));
        }

        private synchronized void say(JsonWriter.Fields fields) {
            out.println(JsonWriter.text(fields));
            out.flush();
        }
    }
}
