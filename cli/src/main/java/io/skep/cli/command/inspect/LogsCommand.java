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

/** What the tasks of a service print. Takes no lock and changes nothing. */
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
            paramLabel = "MOMENT",
            description = "Show only lines since a duration ago (10m, 1h30m, 2d) or a time (2026-01-31T12:00:00Z).")
    private @Nullable String since;

    @Option(names = "--timestamps", description = "Show the time of each line.")
    private boolean timestamps;

    @Override
    public Integer call() throws Exception {
        if (tail != null && tail < 0) {
            throw new UserError("-tail=" + tail + " is no number of lines.");
        }
        return SwarmQuery.doing(options, this::tell);
    }

    private ExitCode tell(CommandSession work, HostAccess reach) throws RemoteException, InterruptedException {
        Pace pace = work.skep().around().pace();
        Optional<Instant> start = Optional.ofNullable(since).map(typed -> TimeArgument.parse("-since", typed, pace.now()));
        String name = service.startsWith("service.") ? ObjectNames.docker(Address.parse(service)) : service;
        String last = tail == null ? "all" : tail.toString();
        PrintWriter out = work.skep().around().out();
        PrintWriter err = work.skep().around().err();
        new ServiceLogs(
                        reach.window(),
                        pace,
                        new ServiceLogs.Asked(name, follow, last, start),
                        options.shown().json() ? new ToProgram(out) : new ToPerson(out, err, timestamps))
                .tell();
        return ExitCode.SUCCESS;
    }

    private record ToPerson(PrintWriter out, PrintWriter err, boolean timestamps) implements ServiceLogs.Listener {
        @Override
        public void line(String name, Instant at, boolean toErr, String text) {
            PrintWriter where = toErr ? err : out;
            where.println(name + " | " + (timestamps ? at + " " : "") + text);
            where.flush();
        }

        @Override
        public void remark(String text) {
            err.println("Warning: " + text);
            err.flush();
        }
    }

    private record ToProgram(PrintWriter out) implements ServiceLogs.Listener {
        @Override
        public void line(String name, Instant at, boolean toErr, String text) {
            String[] parts = name.split("@", 2);
            say(JsonWriter.object()
                    .with("type", "log")
                    .with("task", parts[0])
                    .with("host", parts.length > 1 ? parts[1] : "")
                    .with("at", at.toString())
                    .with("stream", toErr ? "stderr" : "stdout")
                    .with("text", text));
        }

        @Override
        public void remark(String text) {
            say(JsonWriter.object().with("type", "remark").with("text", text));
        }

        private void say(JsonWriter.Fields fields) {
            out.println(JsonWriter.text(fields));
            out.flush();
        }
    }
}
