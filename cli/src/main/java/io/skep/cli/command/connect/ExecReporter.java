package io.skep.cli.command.connect;

import io.skep.cli.context.CommandContext;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.OutputOptions;
import io.skep.cli.terminal.JsonWriter;
import java.io.PrintWriter;
import java.util.List;

/** Tells what commands print on hosts, line by line as it comes, and at the end how they ended. Safe for several threads. */
interface ExecReporter {

    /** One that fits the options. */
    static ExecReporter of(CommandSession work, OutputOptions shown) {
        CommandContext around = work.skep().around();
        return shown.json() ? new ToProgram(around.out()) : new ToPerson(around.out(), around.err(), around.data());
    }

    /** A line that was printed on one of several hosts. */
    void line(String host, boolean err, String text);

    /** A line that was printed in the only place there is. */
    void plain(String host, boolean err, String text);

    /** Where the only place is. */
    void where(String place);

    /** How it ended on each host. */
    void ended(List<ParallelExec.Ending> endings);

    /** How it ended in the only place. */
    void ended(String place, int exit);

    /** What is printed to standard error goes there, and so does what is only about it. */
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
            err.println("In " + place + ":");
            err.flush();
        }

        @Override
        public void ended(List<ParallelExec.Ending> endings) {
            List<ParallelExec.Ending> failed =
                    endings.stream().filter(each -> !each.ok()).toList();
            err.println("Done on " + (endings.size() - failed.size()) + " of " + endings.size()
                    + (endings.size() == 1 ? " host." : " hosts.") + (failed.isEmpty() ? "" : " Not on:"));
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

    /** One JSON object a line. */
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
