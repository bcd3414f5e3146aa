package io.skep.cli.terminal;

import java.io.PrintWriter;
import java.util.function.BooleanSupplier;

/**
 * The writer that commands print to. It escapes control characters, so that text from topologies, hosts and servers
 * cannot control the terminal. Color codes are the only exception: they are passed through if the output is colored.
 */
public final class EscapingWriter extends PrintWriter {

    private final PrintWriter target;
    private final BooleanSupplier colored;

    /** Wraps a writer. {@code colored} is called only when a color code is written. */
    public EscapingWriter(PrintWriter target, BooleanSupplier colored) {
        super(new TransformingWriter(target, text -> ControlCharacters.escape(text, colored)), true);
        this.target = target;
        this.colored = colored;
    }

    /** Returns the underlying writer, for skep's own cursor movements and for data that must not be altered. */
    public static PrintWriter unescaped(PrintWriter writer) {
        return writer instanceof EscapingWriter escaping ? escaping.target : writer;
    }

    /** Returns a writer that escapes like the given one, but does not remove secrets. */
    public static PrintWriter unredacted(PrintWriter writer) {
        return writer instanceof EscapingWriter escaping
                ? new EscapingWriter(RedactingWriter.unredacted(escaping.target), escaping.colored)
                : writer;
    }

    @Override
    public boolean checkError() {
        return target.checkError();
    }
}
