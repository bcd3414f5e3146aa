package io.skep.cli.copy;

import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.EscapingWriter;
import io.skep.cli.terminal.Terminal;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;

/**
 * Prints the progress of each file copy. A terminal gets one line that is updated in place. Any other output gets one
 * line when the file is complete.
 *
 * <p>Not thread-safe.
 */
public final class CopyProgress implements CopyListener {

    private static final Duration BETWEEN = Duration.ofMillis(200);
    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB"};

    private final PrintWriter out;
    private final boolean moving;
    private final InstantSource clock;
    private String what = "";
    private long size;
    private Instant begun = Instant.EPOCH;
    private Instant told = Instant.EPOCH;

    public CopyProgress(PrintWriter out, Terminal terminal, InstantSource clock) {
        this.out = EscapingWriter.unescaped(out);
        this.moving = terminal.writes();
        this.clock = clock;
    }

    @Override
    public void started(CopyLocation from, CopyLocation to, long bytes) {
        what = ControlCharacters.escape(from + " -> " + to);
        size = bytes;
        begun = clock.instant();
        told = begun;
    }

    @Override
    public void copied(long bytes) {
        Instant now = clock.instant();
        if (moving && Duration.between(told, now).compareTo(BETWEEN) >= 0) {
            told = now;
            long percent = size == 0 ? 100 : Math.min(100, bytes * 100 / size);
            out.print("\r\033[K" + what + "  " + percent + "% of " + amount(size));
            out.flush();
        }
    }

    @Override
    public void finished(long bytes) {
        double seconds =
                Math.max(0.001, Duration.between(begun, clock.instant()).toMillis() / 1000.0);
        String pace = seconds >= 1 ? ", " + amount(Math.round(bytes / seconds)) + "/s" : "";
        out.println((moving ? "\r\033[K" : "") + what + "  " + amount(bytes) + pace);
        out.flush();
    }

    private static String amount(long bytes) {
        double amount = bytes;
        int unit = 0;
        while (amount >= 1000 && unit < UNITS.length - 1) {
            amount /= 1000;
            unit++;
        }
        return unit == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, amount < 10 ? "%.1f %s" : "%.0f %s", amount, UNITS[unit]);
    }
}
