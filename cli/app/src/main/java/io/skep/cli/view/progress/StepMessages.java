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
import io.skep.plans.warning.ProgressLine;
import java.time.Duration;

/** Formats the messages about steps that the live and plain displays share. */
final class StepMessages {
    private final AnsiStyle style;
    private final TextWidth width;
    private final StepNarration narration;

    StepMessages(AnsiStyle style, TextWidth width, StepNarration narration) {
        this.narration = narration;
        this.width = width;
        this.style = style;
    }

    String started(Event.StepStarted event) {
        return prefix(event.step()) + narration.title(event.step()) + " ...";
    }

    String stillRunning(RunningSteps.RunningStep runningStep, Duration elapsed) {
        String lastOutput = runningStep.lastOutput().isEmpty() ? "" : " " + runningStep.lastOutput();
        return prefix(runningStep.step()) + narration.title(runningStep.step()) + " ... ["
                + DurationFormat.elapsed(elapsed) + " elapsed]" + lastOutput;
    }

    /** Formats a note or a warning. */
    String remark(String subject, ProgressLine line) {
        String text = line.level() == ProgressLine.Level.WARNING ? style.yellow(line.labeledText()) : line.text();
        return width.wrapLine(prefix(subject) + text, "  ");
    }

    String completed(Event.StepCompleted event) {
        return prefix(event.step()) + narration.title(event.step()) + ": " + style.green("done") + " after "
                + DurationFormat.total(event.elapsed());
    }

    String failed(Event.StepFailed event) {
        String error = width.indentedBy(2)
                .wrapMessage(TextSanitizer.allLines(event.error()))
                .indent(2)
                .stripTrailing();
        return prefix(event.step()) + narration.title(event.step()) + ": " + style.red("failed") + " after "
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
        return withoutAddress(step.title(), step);
    }

    static String withoutAddress(String title, Step step) {
        return Kinds.isFromProvider(step.address().kind())
                ? title.replace(" " + step.address(), "")
                        .replace(" " + step.address().withoutDeposedSuffix(), "")
                : title;
    }

    private String prefix(Step step) {
        return prefix(step.address().toString());
    }

    private String prefix(String subject) {
        return style.bold(ControlCharacters.escapeName(subject) + ":") + " ";
    }
}
