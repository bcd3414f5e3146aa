package io.skep.provision.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * A command's output without what precedes it: whatever the login shell, its startup files or sudo print before {@link #MARKER}.
 * Read by one thread; {@link #text} is for after that has ended.
 */
final class PreambleFilter extends InputStream {

    /** The line that {@link RootShell} prints on both streams before it starts a command. */
    static final String MARKER = "skep-output-follows";

    private static final String END = MARKER + "\n";
    private static final int KEPT = 4096;

    private final InputStream in;

    /** One char for each byte. */
    private final StringBuilder skipped = new StringBuilder();

    private volatile boolean started;

    PreambleFilter(InputStream in) {
        this.in = in;
    }

    /** Whether the marker has arrived. Without it, the command has not run. */
    boolean started() {
        return started;
    }

    /** The end of what was printed before the marker. */
    String text() {
        byte[] bytes = skipped.toString().replace(END, "").getBytes(StandardCharsets.ISO_8859_1);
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
            if (skipped.length() >= 2 * KEPT) {
                skipped.delete(0, KEPT);
            }
            skipped.append((char) next);
            started = next == '\n' && skipped.indexOf(END, skipped.length() - END.length()) >= 0;
        }
        return true;
    }
}
