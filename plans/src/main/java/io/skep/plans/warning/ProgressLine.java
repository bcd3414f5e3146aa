package io.skep.plans.warning;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.WarningTag;
import java.util.Optional;

/**
 * A line that a read or a step reports while it runs.
 *
 * @param text the line as it is shown. The prefix of a note or a warning is only for the reader.
 * @param tag the ID of a warning; empty at the other levels
 */
public record ProgressLine(Level level, String text, Optional<WarningTag> tag) {
    private static final String NOTE_PREFIX = "note: ";
    private static final String WARNING_PREFIX = "warning: ";

    /** A note or a warning stays on the screen. An activity is replaced by the next line. */
    public enum Level {
        ACTIVITY,
        NOTE,
        WARNING
    }

    public static ProgressLine activity(String text) {
        return new ProgressLine(Level.ACTIVITY, text, Optional.empty());
    }

    public static ProgressLine note(String text) {
        return new ProgressLine(Level.NOTE, NOTE_PREFIX + text, Optional.empty());
    }

    public static ProgressLine warning(Diagnostic warning) {
        return new ProgressLine(Level.WARNING, WARNING_PREFIX + warning.detail(), warning.tag());
    }

    /** Returns a warning that no step's address precedes, so that it starts with a capital. */
    public static ProgressLine standaloneWarning(Diagnostic warning) {
        return warning(warning).withText("Warning: " + warning.detail());
    }

    /** Reads a line that a script, a hook or a driver printed. They give its level as a prefix, which only this method parses. */
    public static ProgressLine parse(String output) {
        String line = output.strip();
        if (line.startsWith(WARNING_PREFIX)) {
            return warning(ProgressWarnings.SCRIPT_WARNING.of(line.substring(WARNING_PREFIX.length())));
        }
        return line.startsWith(NOTE_PREFIX) ? note(line.substring(NOTE_PREFIX.length())) : activity(output);
    }

    public boolean isLasting() {
        return level != Level.ACTIVITY;
    }

    public ProgressLine withText(String otherText) {
        return new ProgressLine(level, otherText, tag);
    }

    /** Returns the text, followed by the ID if this is a warning. */
    public String labeledText() {
        return text + tag.map(warning -> " " + warning.label()).orElse("");
    }
}
