package io.skep.cli.view.progress;

import io.skep.cli.terminal.EscapingWriter;
import java.io.PrintWriter;
import java.util.List;

/**
 * The lines at the end of a terminal's output that are redrawn in place. Not thread-safe.
 *
 * <p>The cursor rests on an empty line above them. If it rested below, the way back up would be unknown after a resize, because some
 * terminals wrap old lines again and others cut them. The empty line also takes the echo of what the user types, such as {@code ^C}.
 */
final class LiveRegion {
    private static final String NO_WRAP = "\u001b[?7l";
    private static final String WRAP = "\u001b[?7h";
    private static final String CLEAR_LINE = "\r\u001b[K";
    private static final String CLEAR_BELOW = "\u001b[J";

    private final PrintWriter out;
    private boolean isDrawn;

    LiveRegion(PrintWriter out) {
        this.out = EscapingWriter.unescaped(out);
    }

    /** Replaces the region with lines that are escaped and fit the window. */
    void draw(List<String> lines) {
        if (lines.isEmpty()) {
            erase();
            return;
        }
        // A terminal may take a character for wider than skep does, so wrapping is off.
        StringBuilder frame = new StringBuilder(NO_WRAP + CLEAR_LINE);
        lines.forEach(line -> frame.append('\n').append(CLEAR_LINE).append(line));
        write(frame + CLEAR_BELOW + WRAP + up(lines.size()));
        isDrawn = true;
    }

    /** Prints escaped text that stays, in the place of the region. */
    void print(String text) {
        erase();
        write(text + "\n");
    }

    void erase() {
        if (isDrawn) {
            // Clearing from the window's first row would make some terminals save the screen in their scrollback.
            write(CLEAR_LINE + "\n" + CLEAR_BELOW + up(1));
            isDrawn = false;
        }
    }

    private static String up(int rows) {
        return "\r\u001b[" + rows + "A";
    }

    private void write(String text) {
        out.print(text);
        out.flush();
    }
}
