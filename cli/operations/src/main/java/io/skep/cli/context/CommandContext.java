package io.skep.cli.context;

import io.skep.cli.components.Components;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.EscapingWriter;
import io.skep.cli.terminal.RedactingWriter;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.terminal.TextWidth;
import io.skep.plans.apply.Pace;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Sources;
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
 * @param redactor the secrets that this run has learned, which are removed from its output
 */
public record CommandContext(
        InputStream in,
        PrintWriter out,
        PrintWriter err,
        Map<String, String> environment,
        Function<Boolean, Terminal> terminal,
        Pace clock,
        Supplier<Components> components,
        Redactor redactor) {

    /** Creates the context of a new run, which knows no secrets yet. */
    public CommandContext(
            InputStream in,
            PrintWriter out,
            PrintWriter err,
            Map<String, String> environment,
            Function<Boolean, Terminal> terminal,
            Pace clock,
            Supplier<Components> components) {
        this(in, out, err, environment, terminal, clock, components, new Redactor());
    }

    /** Returns the context of the current process. */
    public static CommandContext system(PrintWriter out, PrintWriter err) {
        return new CommandContext(
                System.in, out, err, System.getenv(), Terminal::detect, Pace.real(), Components::real);
    }

    /** Returns a copy whose writers escape control characters and remove secrets. */
    public CommandContext withEscaping(boolean noColor) {
        BooleanSupplier colored = () -> terminal.apply(noColor).style() == AnsiStyle.COLORED;
        return withWriters(
                new EscapingWriter(new RedactingWriter(out, redactor), colored),
                new EscapingWriter(new RedactingWriter(err, redactor), colored));
    }

    /** Returns a copy whose writers do not remove secrets, for a command whose purpose is to hand over data. */
    public CommandContext withoutRedaction() {
        return withWriters(EscapingWriter.unredacted(out), EscapingWriter.unredacted(err));
    }

    /** Returns a copy with other streams, which are not a terminal. */
    public CommandContext redirected(InputStream newIn, PrintWriter newOut, PrintWriter newErr) {
        return new CommandContext(newIn, newOut, newErr, environment, _ -> Terminal.NONE, clock, components, redactor);
    }

    private CommandContext withWriters(PrintWriter newOut, PrintWriter newErr) {
        return new CommandContext(in, newOut, newErr, environment, terminal, clock, components, redactor);
    }

    /**
     * Returns the standard output writer for data, such as a file's content. Control characters are written unchanged
     * to a pipe or a file, and escaped on a terminal. Secrets are not removed.
     */
    public PrintWriter dataOut() {
        PrintWriter unredacted = EscapingWriter.unredacted(out);
        return terminal.apply(/* noColor */ false).interactiveOutput()
                ? unredacted
                : EscapingWriter.unescaped(unredacted);
    }

    /** Returns the width of messages. */
    public TextWidth width() {
        return terminal.apply(/* noColor */ false).width();
    }

    /** Prints errors and warnings on standard error, for a command that has no reporter. */
    public void printDiagnostics(Iterable<Diagnostic> diagnostics, Sources sources, boolean noColor) {
        DiagnosticRenderer renderer = terminal.apply(noColor).diagnosticRenderer(sources);
        diagnostics.forEach(diagnostic -> err.println(renderer.render(diagnostic)));
    }
}
