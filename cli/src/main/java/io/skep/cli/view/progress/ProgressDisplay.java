package io.skep.cli.view.progress;

import io.skep.cli.terminal.Terminal;
import io.skep.plans.core.runtime.EventListener;
import java.io.PrintWriter;
import java.time.InstantSource;

/**
 * Shows what happens while skep looks and works. Told of events by any thread. Everything else that a command prints
 * while one is open goes through {@link #say}, so that it does not land in the middle of a line being redrawn.
 */
public interface ProgressDisplay extends EventListener, AutoCloseable {

    /** Prints finished text; it may have several lines. */
    void say(String text);

    /** Shows that time passes; called several times a second by a {@link Ticker}. */
    void tick();

    /** Ends the redrawing; nothing is shown afterwards. */
    @Override
    void close();

    /** Returns live progress for an interactive terminal, and plain lines for anything else. */
    static ProgressDisplay of(Terminal terminal, PrintWriter out, InstantSource clock) {
        return terminal.writes()
                ? new LiveProgress(out, terminal.paint(), clock)
                : new PlainProgress(out, terminal.paint(), clock);
    }
}
