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
 * The streams, environment and components that a command runs with. Tests supply their own.
 *
 * @param in the stream that answers to prompts are read from
 * @param terminal returns the output terminal, given whether {@code -no-color} was passed
 * @param components supplies the components that skep is assembled from
 */
public record CommandContext(
        InputStream in,
        PrintWriter out,
        PrintWriter err,
        Map<String, String> environment,
        Function<Boolean, Terminal> terminal,
        Pace clock,
        Supplier<Components> components) {

    /** Returns the context of the current process. */
    public static CommandContext system(PrintWriter out, PrintWriter err) {
        return new CommandContext(
                System.in, out, err, System.getenv(), Terminal::detect, Pace.real(), Components::real);
    }

    /** Returns a copy whose writers escape control characters. */
    public CommandContext withEscaping(boolean noColor) {
        BooleanSupplier colored = () -> terminal.apply(noColor).style() == AnsiStyle.COLORED;
        return new CommandContext(
                in,
                new EscapingWriter(out, colored),
                new EscapingWriter(err, colored),
                environment,
                terminal,
                clock,
                components);
    }

    /**
     * Returns the standard output writer for data, such as a file's content. Control characters are written unchanged
     * to a pipe or a file, and escaped on a terminal.
     */
    public PrintWriter dataOut() {
        return terminal.apply(false).interactiveOutput() ? out : EscapingWriter.unescaped(out);
    }
}
