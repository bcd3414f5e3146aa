package io.skep.cli.session;

import io.skep.cli.report.LinePrinter;
import picocli.CommandLine.Mixin;

/** A command that works on the whole topology, in a {@link CommandSession} that its options open. */
public abstract class TopologyCommand extends ChildCommand {

    @Mixin
    protected final SessionOptions options = new SessionOptions();

    protected LinePrinter printer() {
        return new LinePrinter(options.output().json(), out());
    }

    /** Prints a line to standard error, or an event with {@code -json}. */
    protected void printRemark(String text) {
        printer().print(err(), text, LinePrinter.event("remark").with("text", text));
    }
}
