package io.skep.provision.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Filters a command's output, dropping whatever the login shell, its startup files or sudo print before {@link
 * #MARKER}.
 *
 * <p>Not thread-safe: one thread reads, and {@link #preamble} may be called only after that thread has finished.
 */
final class PreambleFilter extends InputStream {

    /** The line that {@link RootShell} prints on both streams before it starts a command. */
    static final String MARKER = "skep-output-follows";

    private static final String MARKER_LINE = MARKER + "\n";
    private static final int RETAINED_BYTES = 4096;

    private final InputStream in;

    /** The skipped bytes, one per char. */
    private final StringBuilder skipped = new StringBuilder();

    private volatile boolean started;

    PreambleFilter(InputStream in) {
        this.in = in;
    }

    /** Returns whether the marker has arrived. Without it, the command has not run. */
    boolean hasStarted() {
        return started;
    }

    /** Returns the last few kilobytes of what was printed before the marker. */
    String preamble() {
        byte[] bytes = skipped.toString().replace(MARKER_LINE, "").getBytes(StandardCharsets.ISO_8859_1);
        return new String(bytes, StandardCharsets.UTF_8).strip();
    }

    @Override
    public int read() throws IOException {
        return skipToMarker() ? in.read() : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        return skipToMarker() ? in.read(bytes, offset, length) : -1;
    }

    @Override
    public int available() throws IOException {
        return started ? in.available() : 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    private boolean skipToMarker() throws IOException {
        while (!started) {
            int next = in.read();
            if (next < 0) {
                return false;
            }
            if (skipped.length() >= 2 * RETAINED_BYTES) {
                skipped.delete(0, RETAINED_BYTES);
            }
            skipped.append((char) next);
            started = next == '\n' && skipped.indexOf(MARKER_LINE, skipped.length() - MARKER_LINE.length()) >= 0;
        }
        return true;
    }
}
