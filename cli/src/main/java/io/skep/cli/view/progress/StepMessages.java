package io.skep.cli.view.progress;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import java.time.Duration;
import java.util.Optional;

/** Formats the messages about steps that the live and plain displays share. */
final class StepMessages {
    private final AnsiStyle paint;

    StepMessages(AnsiStyle paint) {
        this.paint = paint;
    }

    String begun(Event.StepStarted event) {
        return subject(event.step()) + event.step().title() + " ...";
    }

    String runs(RunningSteps.Act act, Duration elapsed) {
        String said = act.said().isEmpty() ? "" : " " + act.said();
        return subject(act.step()) + act.step().title() + " ... [" + DurationFormat.soFar(elapsed) + " elapsed]" + said;
    }

    /**
     * Returns a step's output line if it is a warning or a note, which must stay on screen. Other lines are progress,
     * of which only the latest is shown.
     */
    Optional<String> lasting(Event.StepLine event) {
        String line = TextSanitizer.line(event.line());
        if (line.startsWith("warning: ")) {
            return Optional.of(subject(event.step()) + paint.yellow(line));
        }
        return line.startsWith("note: ") ? Optional.of(subject(event.step()) + line) : Optional.empty();
    }

    String done(Event.StepDone event) {
        return subject(event.step()) + event.step().title() + ": " + paint.green("done") + " after "
                + DurationFormat.inAll(event.took());
    }

    String failed(Event.StepFailed event) {
        String error = TextSanitizer.lines(event.error()).indent(2).stripTrailing();
        return subject(event.step()) + event.step().title() + ": " + paint.red("failed") + " after "
                + DurationFormat.inAll(event.took()) + "\n" + error;
    }

    String stopping(Event.Stopping event) {
        String running = event.running() == 1 ? "1 running step" : event.running() + " running steps";
        return paint.bold("Stopping.") + " Waiting for " + running + " to finish. " + "No new steps will start, and steps that are only waiting are canceled. " + "Press Ctrl-C again to abort the running steps.";
    }

    private String subject(Step step) {
        return paint.bold(ControlCharacters.escapeName(step.address()) + ":") + " ";
    }
}
