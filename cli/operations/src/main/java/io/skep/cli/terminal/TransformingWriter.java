package io.skep.cli.terminal;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.function.UnaryOperator;

/** Passes the text of each write through a function. */
final class TransformingWriter extends Writer {
    private final PrintWriter target;
    private final UnaryOperator<String> transform;

    TransformingWriter(PrintWriter target, UnaryOperator<String> transform) {
        this.target = target;
        this.transform = transform;
    }

    @Override
    public void write(char[] characters, int offset, int length) {
        target.write(transform.apply(new String(characters, offset, length)));
    }

    @Override
    public void flush() {
        target.flush();
    }

    @Override
    public void close() {
        target.close();
    }
}
