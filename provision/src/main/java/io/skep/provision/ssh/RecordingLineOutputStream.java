package io.skep.provision.ssh;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Passes each line of UTF-8 text to a listener like {@link LineOutputStream}, and also retains and counts all bytes.
 */
final class RecordingLineOutputStream extends OutputStream {

    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final LineOutputStream lines;

    RecordingLineOutputStream(Consumer<String> lines) {
        this.lines = new LineOutputStream(lines);
    }

    @Override
    public synchronized void write(int b) {
        buffer.write(b);
        lines.write(b);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int index = offset; index < offset + length; index++) {
            write(bytes[index]);
        }
    }

    @Override
    public synchronized void write(byte[] bytes) {
        write(bytes, 0, bytes.length);
    }

    /** Returns the number of bytes written so far. */
    synchronized long byteCount() {
        return buffer.size();
    }

    /** Returns everything written so far. */
    synchronized String text() {
        return buffer.toString(StandardCharsets.UTF_8);
    }

    @Override
    public synchronized void close() {
        lines.close();
    }
}
