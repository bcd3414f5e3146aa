package io.skep.cli.view.progress;

import io.skep.cli.context.CommandContext;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.terminal.WindowSize;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.log.DebugLog;

/**
 * Shows the progress of a refresh or an apply. Events may arrive from any thread.
 *
 * <p>While a display is open, a command must print everything through {@link #print}, so that its output does not end up
 * in a line that is being redrawn.
 */
public interface ProgressDisplay extends EventListener, AutoCloseable {

    /** Prints permanent text, which may span several lines. */
    void print(String text);

    /** Updates the elapsed times. A {@link Ticker} calls this periodically. */
    void tick();

    /** Stops redrawing. Nothing is shown afterward. */
    @Override
    void close();

    /** Returns live progress for an interactive terminal, unless plain lines are requested or a debug log runs through it. */
    static ProgressDisplay of(CommandContext context, Terminal terminal, boolean plain) {
        boolean logsToTerminal = DebugLog.isEnabled()
                && context.environment().getOrDefault("SKEP_LOG_PATH", "").isBlank();
        if (plain || logsToTerminal || !terminal.interactiveOutput()) {
            return new PlainProgress(context.out(), terminal.style(), terminal.width(), context.clock()::now);
        }
        return new LiveProgress(
                context.out(),
                terminal.style(),
                () -> WindowSize.measure().orElse(WindowSize.DEFAULT),
                context.redactor()::redactOwn,
                context.clock()::now);
    }
}
