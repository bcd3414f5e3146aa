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

    private final StepNarration narration = new StepNarration();

    public PlainProgress(PrintWriter out, AnsiStyle style, TextWidth width, InstantSource clock) {
        this.out = out;
        this.clock = clock;
        this.messages = new StepMessages(style, width, narration);
    }

    @Override
    public synchronized void onEvent(Event event) {
        Instant now = clock.instant();
        if (event instanceof Event.PhaseEntered) {
            printRefreshSummary();
        }
        running.track(event, now);
        narration.track(event);
        switch (event) {
            case Event.RefreshStarted _,
                    Event.RefreshFinished _,
                    Event.ChangeCompleted _,
                    Event.PhaseEntered _,
                    Event.StepsPlanned _ -> {}
            case Event.StepProgress progress ->
                narration
                        .takeRemark(progress)
                        .ifPresent(line -> printLine(
                                messages.remark(progress.step().address().toString(), line)));
            case Event.StepStarted started
            when narration.isShown(started.step()) -> printLine(messages.started(started));
            case Event.StepCompleted completed
            when narration.isShown(completed.step()) -> printLine(messages.completed(completed));
            case Event.StepStarted _, Event.StepCompleted _ -> {}
            case Event.StepFailed failed -> printLine(messages.failed(failed));
            case Event.ReadProgress read -> narration.takeRemark(read).ifPresent(this::printLine);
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
        running.takeOverdueRead(HEARTBEAT_INTERVAL, now).ifPresent(out::println);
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
        running.takeRefreshSummary(clock.instant()).ifPresent(out::println);
    }
}
