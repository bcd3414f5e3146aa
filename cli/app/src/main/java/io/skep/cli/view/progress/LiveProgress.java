package io.skep.cli.view.progress;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.EscapingWriter;
import io.skep.cli.terminal.TextWidth;
import io.skep.plans.core.runtime.Event;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Shows progress in an interactive terminal: one line for each running step, redrawn below the finished output. Line
 * wrapping is disabled while these lines are drawn, so that each occupies one row even if the window is narrow or
 * resized.
 */
public final class LiveProgress implements ProgressDisplay {
    private static final int MAX_ROWS = 16;
    private static final String SPINNER = "|/-\\";
    private static final String NO_WRAP = "\u001b[?7l";
    private static final String WRAP = "\u001b[?7h";
    private static final String CLEAR_BELOW = "\r\u001b[J";

    private final PrintWriter out;
    private final AnsiStyle style;
    private final InstantSource clock;
    private final StepMessages messages;
    private final RunningSteps running = new RunningSteps();

    /** The number of live rows now on screen, which the next draw erases. */
    private int drawnRows;

    private int spinnerFrame;
    private boolean closed;

    public LiveProgress(PrintWriter out, AnsiStyle style, TextWidth width, InstantSource clock) {
        this.out = EscapingWriter.unescaped(out);
        this.style = style;
        this.clock = clock;
        this.messages = new StepMessages(style, width);
    }

    @Override
    public synchronized void onEvent(Event event) {
        running.track(event, clock.instant());
        switch (event) {
            case Event.RefreshStarted _, Event.RefreshFinished _, Event.StepStarted _, Event.ChangeCompleted _ -> {}
            case Event.StepProgress progress ->
                messages.persistentLine(progress).ifPresent(this::draw);
            case Event.StepCompleted completed -> draw(messages.completed(completed));
            case Event.StepFailed failed -> draw(messages.failed(failed));
            case Event.ReadProgress(String line) -> draw(line);
            case Event.Stopping stopping -> draw(messages.stopping(stopping));
        }
    }

    @Override
    public synchronized void print(String text) {
        draw(text);
    }

    @Override
    public synchronized void tick() {
        spinnerFrame++;
        draw(/* finishedText= */ "");
    }

    @Override
    public synchronized void close() {
        closed = true;
        draw(/* finishedText= */ "");
    }

    /**
     * Erases the live rows, prints any finished text in their place, and draws the live rows again below it.
     *
     * @param finishedText text that stays on screen, or an empty string to redraw only
     */
    private void draw(String finishedText) {
        Instant now = clock.instant();
        StringBuilder frame = new StringBuilder();
        if (drawnRows > 0) {
            frame.append("\u001b[").append(drawnRows).append('A').append(CLEAR_BELOW);
        }
        if (closed || !finishedText.isEmpty() || !running.steps().isEmpty()) {
            running.takeRefreshSummary(now)
                    .ifPresent(line -> frame.append(escape(line)).append('\n'));
        }
        if (!finishedText.isEmpty()) {
            frame.append(escape(finishedText.stripTrailing())).append('\n');
        }
        List<String> lines = closed ? List.of() : liveLines(now);
        lines.forEach(
                line -> frame.append(NO_WRAP).append(escape(line)).append(WRAP).append('\n'));
        drawnRows = lines.size();
        if (!frame.isEmpty()) {
            out.print(frame);
            out.flush();
        }
    }

    private String escape(String text) {
        return ControlCharacters.escape(text, () -> style == AnsiStyle.COLORED);
    }

    private List<String> liveLines(Instant now) {
        String spinner = style.cyan(String.valueOf(SPINNER.charAt(spinnerFrame % SPINNER.length())));
        List<String> lines = new ArrayList<>();
        if (running.isRefreshing()) {
            lines.add(spinner + " " + running.refreshProgress(now));
        }
        List<RunningSteps.RunningStep> steps = running.steps();
        steps.stream().limit(MAX_ROWS).forEach(runningStep -> lines.add(spinner + " " + formatRow(runningStep, now)));
        if (steps.size() > MAX_ROWS) {
            lines.add("  and " + (steps.size() - MAX_ROWS) + " more");
        }
        return lines;
    }

    private String formatRow(RunningSteps.RunningStep runningStep, Instant now) {
        String elapsed = DurationFormat.elapsed(Duration.between(runningStep.startedAt(), now));
        String lastOutput = runningStep.lastOutput().isEmpty() ? "" : "  " + style.faint(runningStep.lastOutput());
        return style.bold(ControlCharacters.escapeName(runningStep.step().address()) + ":") + " "
                + StepMessages.title(runningStep.step()) + "  " + elapsed + lastOutput;
    }
}
