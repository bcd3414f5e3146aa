package io.skep.cli.view.progress;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.TextCells;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.terminal.WindowSize;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.warning.ProgressLine;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Shows progress in an interactive terminal: one line for each host and service, which changes in place. The notes, the failures and
 * a summary stay. Nothing is drawn while skep neither reads nor runs steps, so a command may then ask a question.
 */
public final class LiveProgress implements ProgressDisplay {
    private static final String SPINNER = "|/-\\";

    private final LiveRegion region;
    private final AnsiStyle style;
    private final Supplier<WindowSize> measurement;
    private final UnaryOperator<String> redaction;
    private final InstantSource clock;
    private final RunningSteps running = new RunningSteps();
    private final StepNarration narration = new StepNarration();
    private final HostNotes hostNotes = new HostNotes();

    private Optional<ProgressBoard> board = Optional.empty();
    private Optional<WindowSize> measured = Optional.empty();
    private int spinnerFrame;
    private boolean closed;

    /**
     * Creates a display.
     *
     * @param measurement is called when the size is first needed, and after a resize
     * @param redaction removes secrets from a line before it is cut, since the writer would not recognize half of one
     */
    public LiveProgress(
            PrintWriter out,
            AnsiStyle style,
            Supplier<WindowSize> measurement,
            UnaryOperator<String> redaction,
            InstantSource clock) {
        this.region = new LiveRegion(out);
        this.style = style;
        this.measurement = measurement;
        this.redaction = redaction;
        this.clock = clock;
    }

    @Override
    public synchronized void onEvent(Event event) {
        Instant now = clock.instant();
        if (event instanceof Event.PhaseEntered) {
            endRefresh();
        }
        running.track(event, now);
        narration.track(event);
        board.ifPresent(rows -> rows.track(event, now));
        switch (event) {
            case Event.RefreshStarted _,
                    Event.RefreshFinished _,
                    Event.StepStarted _,
                    Event.StepCompleted _,
                    Event.ChangeCompleted _ -> {}
            case Event.StepsPlanned plan -> board = Optional.of(new ProgressBoard(plan, narration, now));
            case Event.PhaseEntered _ -> finishBoard();
            case Event.StepProgress progress ->
                narration.takeRemark(progress).ifPresent(line -> remark(progress.step(), line));
            case Event.StepFailed failed -> print(messages().failed(failed));
            case Event.ReadProgress read -> narration.takeRemark(read).ifPresent(this::printWrapped);
            case Event.Stopping stopping -> print(messages().stopping(stopping));
        }
        if (board.isEmpty() && !running.isReading()) {
            // At the next tick, a question may be on the screen already.
            region.erase();
        }
    }

    @Override
    public synchronized void print(String text) {
        endRefresh();
        if (!text.isEmpty()) {
            region.print(ControlCharacters.escape(text.stripTrailing(), () -> style == AnsiStyle.COLORED));
        }
        draw();
    }

    @Override
    public synchronized void tick() {
        spinnerFrame++;
        draw();
    }

    /** Makes the next frame fit the window's new size. */
    public synchronized void resized() {
        measured = Optional.empty();
    }

    /** Leaves the terminal to the shell while the action runs. */
    public synchronized void hideDuring(Runnable suspension) {
        region.erase();
        suspension.run();
        resized();
    }

    @Override
    public synchronized void close() {
        closed = true;
        region.erase();
        endRefresh();
        finishBoard();
    }

    private void remark(Step step, ProgressLine line) {
        ProgressSubject subject = ProgressSubject.of(step);
        if (subject.isHost() && line.level() == ProgressLine.Level.NOTE) {
            hostNotes.add(subject, line.text());
        } else {
            print(messages().remark(subject.label(), line.withText(redaction.apply(line.text()))));
        }
    }

    private void finishBoard() {
        List<String> lasting = new ArrayList<>(hostNotes.lines());
        board.ifPresent(rows -> lasting.addAll(rows.summary()));
        board = Optional.empty();
        hostNotes.clear();
        lasting.forEach(this::printWrapped);
    }

    private void printWrapped(String line) {
        print(width().wrapLine(redaction.apply(line), "  "));
    }

    /** The user has watched the refresh, so its summary is dropped. */
    private void endRefresh() {
        var _ = running.takeRefreshSummary(clock.instant());
    }

    private void draw() {
        if (closed) {
            return;
        }
        Instant now = clock.instant();
        if (board.isPresent()) {
            region.draw(boardLines(board.get(), now));
        } else if (running.isReading()) {
            region.draw(List.of(spinner() + " " + fit(running.readProgress(now))));
        }
    }

    private List<String> boardLines(ProgressBoard rows, Instant now) {
        // The cursor, the total and the last line that stays take one row each.
        int room = Math.max(0, window().rows() - 3);
        List<String> notes = hostNotes.lines();
        List<String> latestNotes = notes.subList(Math.max(0, notes.size() - room / 5), notes.size());
        List<ProgressRow> visible = rows.visibleRows(room - latestNotes.size());
        int labelCells = Math.min(rows.widestLabel(), window().columns() / 3);

        List<String> lines = new ArrayList<>();
        latestNotes.forEach(note -> lines.add(fit(note)));
        visible.forEach(row -> lines.add(rowLine(row, labelCells, now)));
        lines.add(style.bold(fit(rows.total(visible.size(), now))));
        return lines;
    }

    private String rowLine(ProgressRow row, int labelCells, Instant now) {
        String text = fit(TextCells.pad(row.subject().label(), labelCells) + " " + row.columns(now));
        return switch (row.status()) {
            case RUNNING -> spinner() + " " + text;
            case FAILED -> style.red("! " + text);
            case DONE -> "  " + style.green(text);
            case UNFINISHED, NOT_STARTED -> "  " + style.faint(text);
        };
    }

    /** Leaves room for the spinner, and leaves the last column free. */
    private String fit(String text) {
        return TextCells.clip(ControlCharacters.escapeName(redaction.apply(text)), window().columns() - 3);
    }

    private String spinner() {
        return style.cyan(String.valueOf(SPINNER.charAt(spinnerFrame % SPINNER.length())));
    }

    private StepMessages messages() {
        return new StepMessages(style, width(), narration);
    }

    private TextWidth width() {
        return TextWidth.ofTerminal(window().columns());
    }

    private WindowSize window() {
        WindowSize size = measured.orElseGet(measurement);
        measured = Optional.of(size);
        return size;
    }
}
