package io.skep.cli.context;

import io.skep.cli.components.Components;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.EscapingWriter;
import io.skep.cli.terminal.Terminal;
import io.skep.plans.apply.Pace;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a command finds around it; tests give their own.
 *
 * @param in where answers are read from
 * @param terminal what is written to, given whether {@code -no-color} was typed
 * @param rooms everything skep is put together from
 */
public record CommandContext(
        InputStream in,
        PrintWriter out,
        PrintWriter err,
        Map<String, String> environment,
        Function<Boolean, Terminal> terminal,
        Pace pace,
        Supplier<Components> rooms) {

    /** Those of this process. */
    public static CommandContext ours(PrintWriter out, PrintWriter err) {
        return new CommandContext(System.in, out, err, System.getenv(), Terminal::ours, Pace.real(), Components::real);
    }

    /** Returns these surroundings with writers that escape control characters. */
    public CommandContext escaping(boolean noColor) {
        BooleanSupplier colored = () -> terminal.apply(noColor).paint() == AnsiStyle.COLOURED;
        return new CommandContext(
                in,
                new EscapingWriter(out, colored),
                new EscapingWriter(err, colored),
                environment,
                terminal,
                pace,
                rooms);
    }

    /** Returns standard output for data, such as a file's content. It is exact in a pipe or a file, and escaped on a terminal. */
    public PrintWriter data() {
        return terminal.apply(false).writes() ? out : EscapingWriter.unescaped(out);
    }
}
