package io.skep.cli.ui.watch;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.service.task.LogEntry;
import io.skep.swarm.service.task.LogListener;
import io.skep.swarm.service.task.LogRequest;
import io.skep.swarm.service.task.MergedLogs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The most recent log lines of a service, oldest first.
 *
 * @param notices the reasons why lines may be missing
 */
public record LogTail(List<Line> lines, List<String> notices) {

    private static final int MAX_LINES = 1000;
    private static final int MIN_LINES_PER_TASK = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** A line that a task printed. */
    public record Line(String task, Instant at, boolean stderr, String text) {}

    /** Reads the lines. A manager waits forever for the logs of an unresponsive node, so this returns what arrives in time. */
    static LogTail read(ReadContext context, Pace clock, String service, long tasks)
            throws RemoteException, InterruptedException {
        int tail = (int) Math.max(MAX_LINES / Math.max(1, tasks), MIN_LINES_PER_TASK);
        Collector collector = new Collector();
        MergedLogs logs = new MergedLogs(context, clock, LogRequest.last(tail), collector);
        FutureTask<Boolean> stream = new FutureTask<>(() -> {
            logs.stream(List.of(service));
            return true;
        });
        Thread.startVirtualThread(stream);
        try {
            stream.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException _) {
            collector.onNotice("Some nodes did not send their logs within " + TIMEOUT.toSeconds() + " seconds.");
        } catch (ExecutionException e) {
            throw new RemoteException(
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()), true, e);
        } finally {
            stream.cancel(true);
        }
        return collector.result();
    }

    private static final class Collector implements LogListener {
        private final List<Line> lines = new ArrayList<>();
        private final List<String> notices = new ArrayList<>();

        @Override
        public synchronized void onLine(LogEntry entry) {
            lines.add(new Line(entry.source(), entry.at(), entry.stderr(), entry.text()));
        }

        @Override
        public synchronized void onNotice(String text) {
            notices.add(text);
        }

        synchronized LogTail result() {
            return new LogTail(
                    lines.stream().skip(Math.max(0, lines.size() - MAX_LINES)).toList(), List.copyOf(notices));
        }
    }
}
