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
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.service.task.LogEntry;
import io.skep.swarm.service.task.LogListener;
import io.skep.swarm.service.task.LogRequest;
import io.skep.swarm.service.task.MergedLogs;
import java.io.PrintWriter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the logs of services, merged by time. Takes no lock and changes nothing. */
@Command(
        name = "logs",
        description = {
            "Show the logs of services or stacks, merged by time.",
            "Each line is prefixed with its task and host. A task's standard error goes to standard error."
        },
        footer = {"  skep logs web -follow -tail=20", "  skep logs shop -since=2h -until=1h"})
@UsesFlags({})
public final class LogsCommand extends TopologyCommand {
    private static final int TERMINAL_TAIL = 100;

    @Parameters(
            arity = "1..*",
            paramLabel = "SERVICE|STACK",
            description = "Service name, Compose name, resource address or stack name.")
    private final List<String> services = new ArrayList<>();

    @Option(names = "--host", paramLabel = "HOST", description = "Show only the tasks on this host. Repeatable.")
    private final List<String> hosts = new ArrayList<>();

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new lines, reconnecting if the connection is lost.")
    private boolean follow;

    @Option(
            names = "--tail",
            paramLabel = "N",
            description = "Show only the last N lines of each task, or all. Default: " + TERMINAL_TAIL
                    + " on a terminal without -since, and otherwise all.")
    private @Nullable String tail;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Show only lines since a duration ago (10m, 1h30m, 2d) or a time (2026-01-31T12:00:00Z).")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Show only lines up to a duration ago or a time.")
    private @Nullable String until;

    @Option(names = "--timestamps", description = "Show the time of each line.")
    private boolean timestamps;

    @Override
    public Integer call() throws Exception {
        if (follow && until != null) {
            throw new UserError("-follow waits for new lines, and -until leaves them out. Pass only one of the two.");
        }
        return SwarmQuery.show(options, this::printLogs);
    }

    private ExitCode printLogs(CommandSession session, HostAccess access) throws RemoteException, InterruptedException {
        Pace clock = session.skep().context().clock();
        Optional<Instant> start = Optional.ofNullable(since).map(value -> parseTime("-since", value, clock.now()));
        Optional<Instant> end = Optional.ofNullable(until).map(value -> parseTime("-until", value, clock.now()));
        if (start.isPresent() && end.isPresent() && end.get().isBefore(start.get())) {
            throw new UserError("-until=" + until + " is earlier than -since=" + since + ". Swap the two.");
        }
        boolean onTerminal =
                skep().context().terminal().apply(/* noColor */ true).interactiveOutput();
        boolean limitedByDefault = onTerminal && tail == null && since == null;
        LogRequest request = new LogRequest(
                follow,
                limitedByDefault ? OptionalInt.of(TERMINAL_TAIL) : parseTail(),
                start,
                end,
                HostLookup.resolve(access.readContext(), hosts));
        LogOutput output = new LogOutput(printer(), out(), err(), timestamps, new HashMap<>());
        new MergedLogs(access.readContext(), clock, request, output).stream(services);
        if (limitedByDefault && !follow && output.linesByTask().containsValue(TERMINAL_TAIL)) {
            output.onNotice(
                    "these are the last " + TERMINAL_TAIL + " lines of each task. For more, pass -tail=all or -since");
        }
        return ExitCode.SUCCESS;
    }

    private OptionalInt parseTail() {
        if (tail == null || tail.equals("all")) {
            return OptionalInt.empty();
        } else if (!tail.matches("\\d{1,9}")) {
            throw new UserError(
                    "Invalid value -tail=" + tail + ": expected a number of lines that is not negative, or all.");
        }
        return OptionalInt.of(Integer.parseInt(tail));
    }

    private record LogOutput(
            LinePrinter printer, PrintWriter out, PrintWriter err, boolean timestamps, Map<String, Integer> linesByTask)
            implements LogListener {
        @Override
        public void onLine(LogEntry line) {
            linesByTask.merge(line.taskId(), 1, Integer::sum);
            printer.print(
                    line.stderr() ? err : out,
                    line.source() + " | " + (timestamps ? line.at() + " " : "") + line.text(),
                    LinePrinter.event("log")
                            .with("task", line.task())
                            .with("host", line.host())
                            .with("at", line.at().toString())
                            .with("stream", line.stderr() ? "stderr" : "stdout")
                            .with("text", line.text()));
        }

        @Override
        public void onNotice(String text) {
            printer.print(err, "Note: " + text, LinePrinter.event("remark").with("text", text));
        }
    }

    /** Parses a timestamp, or a duration before now such as {@code 90s}, {@code 1h30m} or {@code 2d}. */
    private static Instant parseTime(String flag, String value, Instant now) {
        String invalid =
                "Invalid value " + flag + "=" + value + ": expected a duration before now, such as 10m, 1h30m or 2d,"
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
