package io.skep.cli.copy;

import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.EscapingWriter;
import io.skep.cli.terminal.Terminal;
import io.skep.plans.text.Wording;
import io.skep.provision.copy.CopyListener;
import io.skep.provision.copy.CopyLocation;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Prints the progress of each file copy. A terminal gets one line that is updated in place. Any other output gets one
 * line when the file is complete.
 *
 * <p>Not thread-safe.
 */
public final class CopyProgress implements CopyListener {

    private static final Duration UPDATE_INTERVAL = Duration.ofMillis(200);

    private final PrintWriter out;
    private final boolean interactive;
    private final InstantSource clock;
    private String description = "";
    private long size;
    private Instant startedAt = Instant.EPOCH;
    private Instant lastPrintedAt = Instant.EPOCH;

    public CopyProgress(PrintWriter out, Terminal terminal, InstantSource clock) {
        this.out = EscapingWriter.unescaped(out);
        this.interactive = terminal.interactiveOutput();
        this.clock = clock;
    }

    @Override
    public void started(CopyLocation from, CopyLocation to, long bytes) {
        description = ControlCharacters.escape(from + " -> " + to);
        size = bytes;
        startedAt = clock.instant();
        lastPrintedAt = startedAt;
    }

    @Override
    public void copied(long bytes) {
        Instant now = clock.instant();
        if (interactive && Duration.between(lastPrintedAt, now).compareTo(UPDATE_INTERVAL) >= 0) {
            lastPrintedAt = now;
            long percent = size == 0 ? 100 : Math.min(100, bytes * 100 / size);
            out.print("\r\033[K" + description + "  " + percent + "% of " + Wording.bytes(size));
            out.flush();
        }
    }

    @Override
    public void finished(long bytes) {
        double seconds =
                Math.max(0.001, Duration.between(startedAt, clock.instant()).toMillis() / 1000.0);
        String rate = seconds >= 1 ? ", " + Wording.bytes(Math.round(bytes / seconds)) + "/s" : "";
        out.println((interactive ? "\r\033[K" : "") + description + "  " + Wording.bytes(bytes) + rate);
        out.flush();
    }
}
