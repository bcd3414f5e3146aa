package io.skep.cli.terminal;

import java.io.PrintWriter;
import java.io.Writer;

/** Writes whole lines with a prefix, so that several runs can share one output. */
public final class PrefixingWriter extends Writer {

    private final PrintWriter target;
    private final String prefix;
    private final StringBuilder line = new StringBuilder();

    public PrefixingWriter(PrintWriter target, String prefix) {
        this.target = target;
        this.prefix = prefix;
    }

    @Override
    public synchronized void write(char[] characters, int offset, int length) {
        for (int index = offset; index < offset + length; index++) {
            if (characters[index] == '\n') {
                endLine();
            } else {
                line.append(characters[index]);
            }
        }
    }

    /** Does nothing: complete lines have been flushed, and an incomplete one must wait for its end. */
    @Override
    public void flush() {}

    /** Ends an incomplete line, and leaves the target open. */
    @Override
    public synchronized void close() {
        if (!line.isEmpty()) {
            endLine();
        }
    }

    private void endLine() {
        target.println((prefix + line).stripTrailing());
        target.flush();
        line.setLength(0);
    }
}
