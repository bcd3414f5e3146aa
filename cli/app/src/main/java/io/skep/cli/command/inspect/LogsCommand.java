package io.skep.cli.command.inspect;

import io.skep.cli.operation.SwarmQuery;
import io.skep.cli.report.LinePrinter;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.apply.Pace;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.service.task.ServiceLogs;
import java.io.PrintWriter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
@UsesFlags({})
public final class LogsCommand extends TopologyCommand {
    @Parameters(paramLabel = "SERVICE", description = "Service name, Compose name or resource address.")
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
        Optional<Instant> start = Optional.ofNullable(since).map(value -> parseSince(value, clock.now()));
        String tailLimit = tail == null ? "all" : tail.toString();

        ServiceLogs.LogRequest request = new ServiceLogs.LogRequest(service, follow, tailLimit, start);
        new ServiceLogs(access.readContext(), clock, request, new LogOutput(printer(), out(), err(), timestamps))
                .stream();
        return ExitCode.SUCCESS;
    }

    private record LogOutput(LinePrinter printer, PrintWriter out, PrintWriter err, boolean timestamps)
            implements ServiceLogs.LogListener {
        @Override
        public void onLine(String name, Instant timestamp, boolean isStderr, String text) {
            // The name has the form TASK@HOST. The host may be missing.
            String[] parts = name.split("@", 2);
            printer.print(
                    isStderr ? err : out,
                    name + " | " + (timestamps ? timestamp + " " : "") + text,
                    LinePrinter.event("log")
                            .with("task", parts[0])
                            .with("host", parts.length > 1 ? parts[1] : "")
                            .with("at", timestamp.toString())
                            .with("stream", isStderr ? "stderr" : "stdout")
                            .with("text", text));
        }

        @Override
        public void onNotice(String text) {
            printer.print(err, "Note: " + text, LinePrinter.event("remark").with("text", text));
        }
    }

    /** Parses {@code -since}: a timestamp, or a duration before now such as {@code 90s}, {@code 1h30m} or {@code 2d}. */
    private static Instant parseSince(String value, Instant now) {
        String invalid = "Invalid value -since=" + value + ": expected a duration before now, such as 10m, 1h30m or 2d,"
                + " or a timestamp, such as 2026-01-31T12:00:00Z.";
        try {
            if (value.contains("T")) {
                return OffsetDateTime.parse(value).toInstant();
            }
            // Convert to ISO 8601, which has a T between the days and the rest: 2d1h becomes P2DT1H.
            String text = value.toUpperCase(Locale.ROOT);
            int daysEnd = text.indexOf('D') + 1;
            Duration ago = Duration.parse(
                    "P" + text.substring(0, daysEnd) + (daysEnd == text.length() ? "" : "T" + text.substring(daysEnd)));
            if (ago.isNegative()) {
                throw new UserError(invalid);
            }
            return now.minus(ago);
        } catch (DateTimeException e) {
            throw new UserError(invalid, e);
        }
    }
}
