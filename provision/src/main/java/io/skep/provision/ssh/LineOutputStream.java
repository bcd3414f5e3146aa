package io.skep.provision.ssh;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Gives each whole line of UTF-8 text to a listener as soon as it is complete; the rest when it is closed. Keeps nothing else. */
final class LineOutputStream extends OutputStream {

    private final Consumer<String> listener;
    private final ByteArrayOutputStream rest = new ByteArrayOutputStream();

    LineOutputStream(Consumer<String> listener) {
        this.listener = listener;
    }

    @Override
    public synchronized void write(int letter) {
        if (letter == '\n') {
            tell();
        } else {
            rest.write(letter);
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
        if (rest.size() > 0) {
            tell();
        }
    }

    private void tell() {
        String line = rest.toString(StandardCharsets.UTF_8);
        rest.reset();
        listener.accept(line.endsWith("\r") ? line.substring(0, line.length() - 1) : line);
    }
}
