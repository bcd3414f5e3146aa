package io.skep.cli.view.progress;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import java.time.Duration;
import java.util.Optional;

/** The sentences about steps, the same in a terminal and in a pipe. */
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

    /** What a step says that must stay on the screen; its other lines are progress, of which only the last is shown. */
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
        String running = event.running() == 1 ? "The running step is" : "The " + event.running() + " running steps are";
        return paint.bold("Stopping.") + " " + running + " finished first, and no new one is begun. Waiting ends now."
                + " To break them off too, press Ctrl-C again.";
    }

    private String subject(Step step) {
        return paint.bold(ControlCharacters.escapeName(step.address()) + ":") + " ";
    }
}
