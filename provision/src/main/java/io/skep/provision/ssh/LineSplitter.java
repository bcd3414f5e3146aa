package io.skep.provision.ssh;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Gives each whole line of UTF-8 text to a listener as soon as it is complete; the rest when it is closed. Keeps and counts the bytes. */
final class LineSplitter extends OutputStream {

    private final ByteArrayOutputStream all = new ByteArrayOutputStream();
    private final LineOutputStream lines;

    LineSplitter(Consumer<String> lines) {
        this.lines = new LineOutputStream(lines);
    }

    @Override
    public synchronized void write(int letter) {
        all.write(letter);
        lines.write(letter);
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

    /** How many bytes have come so far. */
    synchronized long count() {
        return all.size();
    }

    /** Everything that has come so far. */
    synchronized String text() {
        return all.toString(StandardCharsets.UTF_8);
    }

    @Override
    public synchronized void close() {
        lines.close();
    }
}
