package io.skep.provision.ssh;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Passes each line of UTF-8 text to a listener as soon as it is complete, and any unterminated last line on close.
 * Buffers only the current line.
 */
final class LineOutputStream extends OutputStream {

    private final Consumer<String> listener;
    private final ByteArrayOutputStream currentLine = new ByteArrayOutputStream();

    LineOutputStream(Consumer<String> listener) {
        this.listener = listener;
    }

    @Override
    public synchronized void write(int b) {
        if (b == '\n') {
            emitLine();
        } else {
            currentLine.write(b);
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int index = offset; index < offset + length; index++) {
            write(bytes[index]);
        }
    }

    @Override
    public synchronized void close() {
        if (currentLine.size() > 0) {
            emitLine();
        }
    }

    private void emitLine() {
        String line = currentLine.toString(StandardCharsets.UTF_8);
        currentLine.reset();
        listener.accept(line.endsWith("\r") ? line.substring(0, line.length() - 1) : line);
    }
}
