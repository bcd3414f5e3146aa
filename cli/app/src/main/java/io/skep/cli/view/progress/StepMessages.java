package io.skep.cli.view.progress;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.cli.terminal.TextWidth;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import java.time.Duration;
import java.util.Optional;

/** Formats the messages about steps that the live and plain displays share. */
final class StepMessages {
    private final AnsiStyle style;
    private final TextWidth width;

    StepMessages(AnsiStyle style, TextWidth width) {
        this.width = width;
        this.style = style;
    }

    String started(Event.StepStarted event) {
        return prefix(event.step()) + title(event.step()) + " ...";
    }

    String stillRunning(RunningSteps.RunningStep runningStep, Duration elapsed) {
        String lastOutput = runningStep.lastOutput().isEmpty() ? "" : " " + runningStep.lastOutput();
        return prefix(runningStep.step()) + title(runningStep.step()) + " ... [" + DurationFormat.elapsed(elapsed)
                + " elapsed]" + lastOutput;
    }

    /**
     * Returns a step's output line if it is a warning or a note, which must stay on screen. Other lines are progress,
     * of which only the latest is shown.
     */
    Optional<String> persistentLine(Event.StepProgress event) {
        String line = TextSanitizer.lastLine(event.line());
        if (line.startsWith("warning: ")) {
            return Optional.of(width.wrapLine(prefix(event.step()) + style.yellow(line), "  "));
        }
        return line.startsWith("note: ")
                ? Optional.of(width.wrapLine(prefix(event.step()) + line, "  "))
                : Optional.empty();
    }

    String completed(Event.StepCompleted event) {
        return prefix(event.step()) + title(event.step()) + ": " + style.green("done") + " after "
                + DurationFormat.total(event.elapsed());
    }

    String failed(Event.StepFailed event) {
        String error = width.indentedBy(2)
                .wrapMessage(TextSanitizer.allLines(event.error()))
                .indent(2)
                .stripTrailing();
        return prefix(event.step()) + title(event.step()) + ": " + style.red("failed") + " after "
                + DurationFormat.total(event.elapsed()) + "\n" + error;
    }

    String stopping(Event.Stopping event) {
        String running = Wording.count(event.runningSteps(), "running step");
        return width.wrapMessage(style.bold("Stopping.") + " Waiting for " + running + " to finish. "
                + "No new steps will start, and steps that are only waiting are canceled. "
                + "Press Ctrl-C again to abort the running steps.");
    }

    /**
     * Returns a step's title for a line that starts with the step's address. The title of a provider's step contains
     * that address too, so it is removed from the title.
     */
    static String title(Step step) {
        return Kinds.isFromProvider(step.address().kind())
                ? step.title()
                        .replace(" " + step.address(), "")
                        .replace(" " + step.address().withoutDeposedSuffix(), "")
                : step.title();
    }

    private String prefix(Step step) {
        return style.bold(ControlCharacters.escapeName(step.address()) + ":") + " ";
    }
}
