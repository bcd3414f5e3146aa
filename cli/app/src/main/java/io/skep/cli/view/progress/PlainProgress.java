package io.skep.cli.view.progress;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.TextWidth;
import io.skep.plans.core.runtime.Event;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Shows progress as plain lines, for pipes, logs and terminals without cursor movement. Prints a line at least every
 * ten seconds while work is in progress.
 */
public final class PlainProgress implements ProgressDisplay {
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);

    private final PrintWriter out;
    private final InstantSource clock;
    private final StepMessages messages;
    private final RunningSteps running = new RunningSteps();

    /** When the current refresh began or last printed its progress. {@code Instant.MAX} between refreshes. */
    private Instant refreshShownAt = Instant.MAX;

    public PlainProgress(PrintWriter out, AnsiStyle style, TextWidth width, InstantSource clock) {
        this.out = out;
        this.clock = clock;
        this.messages = new StepMessages(style, width);
    }

    @Override
    public synchronized void onEvent(Event event) {
        Instant now = clock.instant();
        running.track(event, now);
        switch (event) {
            case Event.RefreshStarted _ -> refreshShownAt = refreshShownAt.equals(Instant.MAX) ? now : refreshShownAt;
            case Event.RefreshFinished _, Event.ChangeCompleted _ -> {}
            case Event.StepProgress progress ->
                messages.persistentLine(progress).ifPresent(this::printLine);
            case Event.StepStarted started -> printLine(messages.started(started));
            case Event.StepCompleted completed -> printLine(messages.completed(completed));
            case Event.StepFailed failed -> printLine(messages.failed(failed));
            case Event.ReadProgress(String line) -> printLine(line);
            case Event.Stopping stopping -> printLine(messages.stopping(stopping));
        }
    }

    @Override
    public synchronized void print(String text) {
        printLine(text.stripTrailing());
    }

    @Override
    public synchronized void tick() {
        Instant now = clock.instant();
        if (running.isRefreshing() && !refreshShownAt.plus(HEARTBEAT_INTERVAL).isAfter(now)) {
            refreshShownAt = now;
            out.println(running.refreshProgress(now));
        }
        running.takeOverdue(HEARTBEAT_INTERVAL, now)
                .forEach(runningStep -> out.println(
                        messages.stillRunning(runningStep, Duration.between(runningStep.startedAt(), now))));
        out.flush();
    }

    @Override
    public synchronized void close() {
        printRefreshSummary();
        out.flush();
    }

    private void printLine(String text) {
        printRefreshSummary();
        out.println(text);
        out.flush();
    }

    private void printRefreshSummary() {
        running.takeRefreshSummary(clock.instant()).ifPresent(line -> {
            refreshShownAt = Instant.MAX;
            out.println(line);
        });
    }
}
