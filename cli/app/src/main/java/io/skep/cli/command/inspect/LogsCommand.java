package io.skep.cli.command.inspect;

import io.skep.cli.operation.SwarmQuery;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.apply.Pace;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.logs.ServiceLogs;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the logs of a service's tasks. Takes no lock and changes nothing. */
@Command(
        name = "logs",
        description = {
            "Show the logs of a service's tasks.",
            "Each line is prefixed with its task and host. A task's standard error goes to standard error."
        },
        footer = "  skep logs web -follow -tail=20")
public final class LogsCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Parameters(paramLabel = "SERVICE", description = "Service name or resource address.")
    private String service = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new lines, reconnecting if the connection is lost.")
    private boolean follow;

    @Option(names = "--tail", paramLabel = "N", description = "Show only the last N lines of each task. Default: all.")
    private @Nullable Integer tail;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Show only lines since a duration ago (10m, 1h30m, 2d) or a time (2026-01-31T12:00:00Z).")
    private @Nullable String since;

    @Option(names = "--timestamps", description = "Show the time of each line.")
    private boolean timestamps;

    @Override
    public Integer call() throws Exception {
        if (tail != null && tail < 0) {
            throw new UserError("Invalid value -tail=" + tail + ": the number of lines must not be negative.");
        }
        return SwarmQuery.show(options, this::printLogs);
    }

    private ExitCode printLogs(CommandSession session, HostAccess access) throws RemoteException, InterruptedException {
        Pace clock = session.skep().context().clock();
        Optional<Instant> start =
                Optional.ofNullable(since).map(value -> TimeArgument.parse("-since", value, clock.now()));
        String name =
                service.startsWith(Kinds.SERVICE + ".") ? ObjectNames.dockerName(Address.parse(service)) : service;
        String tailLimit = tail == null ? "all" : tail.toString();
        PrintWriter out = session.skep().context().out();
        PrintWriter err = session.skep().context().err();
        new ServiceLogs(
                        access.readContext(),
                        clock,
                        new ServiceLogs.LogRequest(name, follow, tailLimit, start),
                        options.output().json() ? new JsonOutput(out) : new HumanOutput(out, err, timestamps))
                .stream();
        return ExitCode.SUCCESS;
    }

    private record HumanOutput(PrintWriter out, PrintWriter err, boolean timestamps)
            implements ServiceLogs.LogListener {
        @Override
        public void onLine(String name, Instant timestamp, boolean isStderr, String text) {
            PrintWriter writer = isStderr ? err : out;
            writer.println(name + " | " + (timestamps ? timestamp + " " : "") + text);
            writer.flush();
        }

        @Override
        public void onNotice(String text) {
            err.println("Warning: " + text);
            err.flush();
        }
    }

    private record JsonOutput(PrintWriter out) implements ServiceLogs.LogListener {
        @Override
        public void onLine(String name, Instant timestamp, boolean isStderr, String text) {
            String[] parts = name.split("@", 2);
            emit(JsonWriter.object()
                    .with("type", "log")
                    .with("task", parts[0])
                    .with("host", parts.length > 1 ? parts[1] : "")
                    .with("at", timestamp.toString())
                    .with("stream", isStderr ? "stderr" : "stdout")
                    .with("text", text));
        }

        @Override
        public void onNotice(String text) {
            emit(JsonWriter.object().with("type", "remark").with("text", text));
        }

        private void emit(JsonWriter.Fields fields) {
            out.println(JsonWriter.toJson(fields));
            out.flush();
        }
    }
}
